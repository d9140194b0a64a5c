// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka

import "github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka/conn"

// Client is a client for one cluster. Its parts share one connection and are safe for concurrent use.
type Client struct {
	Cluster     *ClusterReader
	Topics      *Topics
	Replicas    *Replicas
	Usage       *Usage
	Permissions *Permissions
	ACLs        *ACLs
	Authorizer  *Authorizer
	Accounts    *Accounts

	conn *connection
}

// Options are what the client needs to know about the user's topics.
type Options struct {
	// TopicPrefix is the common prefix of the user's topics, if any.
	TopicPrefix string
	// ServiceSettings are the topic settings that the service sets itself, and that look like overrides.
	ServiceSettings []string
}

// connection adds the single admin requests to a connection. They neither retry error responses nor cache anything.
type connection struct {
	*conn.Connection
	options Options
}

// New returns a client, or an error if the configuration is invalid. It does not connect.
func New(config conn.Config, options Options) (*Client, error) {
	brokers, err := conn.New(config)
	if err != nil {
		return nil, err
	}
	return newClient(&connection{brokers, options}), nil
}

// Fresh returns a client that shares the connection, but has read and written nothing yet.
func (c *Client) Fresh() *Client { return newClient(c.conn) }

func newClient(c *connection) *Client {
	cluster := &ClusterReader{conn: c}
	writer := newWriter(c, cluster)
	replicas := &Replicas{conn: c, cluster: cluster, writer: writer}
	permissions := &Permissions{conn: c, cluster: cluster}
	topics := &Topics{conn: c, cluster: cluster, writer: writer, replicas: replicas, permissions: permissions}

	return &Client{
		Cluster:     cluster,
		Topics:      topics,
		Replicas:    replicas,
		Usage:       &Usage{conn: c, cluster: cluster},
		Permissions: permissions,
		ACLs:        &ACLs{conn: c, writer: writer},
		Authorizer:  &Authorizer{conn: c},
		Accounts:    &Accounts{conn: c, writer: writer},
		conn:        c,
	}
}

// Close closes all connections.
func (c *Client) Close() {
	c.conn.Close()
}
