// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/platform"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// modelTopic is a topic resource and its tiered storage resource. A number that is 0 is omitted.
type modelTopic struct {
	partitions, replicas, days, limitGiB, bytesPerSecond, localDays int64
	isProtected, isCompacted, hasNullEntry                          bool
}

// reportModel is a configuration with all five resources, which a test edits at random.
type reportModel struct {
	topics map[string]modelTopic
	// These map user names to the topic that they may read or not, to a password and to a rate.
	allowed, denied, passwords, quotas map[string]string

	// unknown is the address of a resource with a value that is unknown until apply, or "provider".
	unknown  string
	replaced []string
}

// edited returns a copy with a few changes that the platform supports.
func (m reportModel) edited(r *rand.Rand, p platform.Platform) reportModel {
	next := reportModel{
		topics: maps.Clone(m.topics), allowed: maps.Clone(m.allowed), denied: maps.Clone(m.denied),
		passwords: maps.Clone(m.passwords), quotas: maps.Clone(m.quotas),
	}
	for _, i := range r.Perm(6)[:oneOf(r, 0, 1, 1, 2, 3)] {
		next.editTopic(r, p, fmt.Sprint("topic", i))
	}

	edit := func(address string, values map[string]string, value string) {
		user := oneOf(r, "ann", "bob")
		switch r.IntN(14) {
		case 0, 1:
			delete(values, user)
		case 2, 3:
			values[user] = value
		case 4:
			values[user], next.unknown = value, address+user
		case 5:
			next.replaced = append(next.replaced, "-replace="+address+user)
		}
	}
	edit("kafkastorage_client_quota.", next.quotas, oneOf(r, "1000", "2000"))
	if p.InsteadOfACLs == "" {
		edit("kafkastorage_access.allow_", next.allowed, oneOf(r, "a", "b"))
		edit("kafkastorage_access.deny_", next.denied, oneOf(r, "c", "d"))
	}
	if p.InsteadOfUsers == "" {
		edit("kafkastorage_scram_credential.", next.passwords, oneOf(r, "secret-1", "secret-2"))
	}

	if r.IntN(12) == 0 {
		next.unknown = "provider"
	}
	if r.IntN(4) == 0 { // one guess would be within the judge's tolerance
		for range 4 {
			next.topics[fmt.Sprint("guessed", r.Uint32())] = modelTopic{partitions: 3, replicas: 3, days: 7}
		}
	}
	return next
}

func (m *reportModel) editTopic(r *rand.Rand, p platform.Platform, name string) {
	t, exists := m.topics[name]
	rate, limit := oneOf[int64](r, 0, 50_000, 400_000, 3_000_000), oneOf[int64](r, 0, 8, 16, 150)
	if !p.HasSizeLimits {
		limit = 0
	}

	// The fake would give a topic that is created again the replicas of its predecessor.
	mayGo := t.replicas == 3
	switch choice := r.IntN(14); {
	case !exists:
		t = modelTopic{partitions: 6, replicas: 3, days: 4, limitGiB: limit, bytesPerSecond: rate}
		if p.Tiers != nil {
			t.localDays = oneOf[int64](r, 0, 1)
		}
	case choice == 0 && mayGo:
		delete(m.topics, name)
		return
	case choice == 1 && mayGo && !t.isProtected:
		m.replaced = append(m.replaced, "-replace=kafkastorage_topic."+name)
	case choice == 2:
		t.bytesPerSecond = rate
	case choice == 3:
		t.limitGiB = limit
	case choice == 4 && mayGo:
		t.partitions += 3
	case choice == 5 && p.IsGeneric:
		t.replicas = 2
	case choice == 6:
		t.isProtected = !t.isProtected
	case choice <= 8 && p.Tiers != nil && !t.isCompacted:
		t.localDays = (t.localDays + 2) % 3
	case choice <= 10 && t.localDays == 0 && p.HasSizeLimits:
		t.isCompacted = true
	case choice == 11:
		t.hasNullEntry = !t.hasNullEntry
	default:
		t.days = oneOf[int64](r, 3, 4, 10, 20, 40)
		if r.IntN(6) == 0 {
			m.unknown = "kafkastorage_topic." + name
		}
	}

	// ApsaraMQ gives a new topic the retention of the instance, but the fake would apply a shorter one.
	isNew := !exists || slices.Contains(m.replaced, "-replace=kafkastorage_topic."+name)
	if isNew && p.Name == platform.ApsaraMQ.Name {
		t.days = 7
	}
	m.topics[name] = t
}

// value returns a text, which is unknown until apply if it belongs to the chosen resource.
func (m reportModel) value(address string, text any) string {
	if address == m.unknown {
		return fmt.Sprintf(`"%v${substr(terraform_data.later.output, 0, 0)}"`, text)
	}
	return fmt.Sprintf(`"%v"`, text)
}

func (t modelTopic) arguments(retentionMs string) string {
	config := `"retention.ms" = ` + retentionMs
	if t.limitGiB > 0 {
		config += fmt.Sprint(`, "retention.bytes" = `, t.limitGiB<<30)
	}
	if t.isCompacted {
		config += `, "cleanup.policy" = "compact"`
	}
	if t.hasNullEntry {
		config += `, "segment.ms" = null`
	}

	text := fmt.Sprintf("replication_factor = %d\nconfig = { %s }\n", t.replicas, config)
	if t.bytesPerSecond > 0 {
		text += fmt.Sprintln("throughput_bytes_per_second =", t.bytesPerSecond)
	}
	return text
}

// configuration has the resources, and the data source's report as an output. step makes the unknown value change.
func (m reportModel) configuration(step int) string {
	blocks := []string{unknownUntilApply("later", fmt.Sprintf(`"%d"`, step))}

	var listed strings.Builder
	for name, t := range m.topics {
		ms := t.days * 86_400_000
		fmt.Fprintf(&listed, "%s = {\npartitions = %d\n%s}\n", name, t.partitions, t.arguments(fmt.Sprint(ms)))
		blocks = append(blocks, topic(name, int(t.partitions),
			t.arguments(m.value("kafkastorage_topic."+name, ms))+fmt.Sprint("deletion_protection = ", t.isProtected)))

		if t.localDays > 0 {
			blocks = append(blocks, fmt.Sprintf(`resource "kafkastorage_topic_tiered_storage" %q {
  topic                         = kafkastorage_topic.%[1]s.name
  local_retention_ms            = %d
  delete_remote_data_on_disable = true
}`, name, t.localDays*86_400_000))
		}
	}

	for permission, topics := range map[string]map[string]string{"allow": m.allowed, "deny": m.denied} {
		for user, name := range topics {
			label := permission + "_" + user
			blocks = append(blocks, tftest.Access(label, "User:"+user, fmt.Sprintf(
				"permission = %q\ntopics = { read = [%s] }", permission, m.value("kafkastorage_access."+label, name))))
		}
	}
	for user, password := range m.passwords {
		password = m.value("kafkastorage_scram_credential."+user, password)
		blocks = append(blocks, tftest.ScramUser(user, user, "512", "password = "+password))
	}
	for user, rate := range m.quotas {
		blocks = append(blocks, tftest.UserQuota(user, user, m.value("kafkastorage_client_quota."+user, rate), ""))
	}

	if m.unknown != "provider" {
		blocks = append(blocks, dataBlock("planned_topics = {\n"+listed.String()+"}"),
			`output "report" { value = data.kafkastorage_reserved_storage.all.report }`,
			`output "exceeded" { value = tostring(data.kafkastorage_reserved_storage.all.limit_exceeded) }`)
	}
	return strings.Join(blocks, "\n") + "\n"
}
