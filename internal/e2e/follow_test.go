// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// instruction is advice that changes the state or the cluster, with a function that follows it.
type instruction struct {
	name string
	// title is that of the message with the advice. It is empty if only a guide has the advice.
	title string
	// kafkaVersion limits the cluster to an older release.
	kafkaVersion string
	// deletions is the number of topics that the advice deletes on purpose.
	deletions int
	follow    func(*testing.T, *follower) ending
}

func instructions() []instruction {
	return slices.Concat(topicInstructions(), tieringInstructions(), accountInstructions(), migrationInstructions())
}

// ending is the configuration that remains after an instruction, with all accounts that the cluster must then have.
type ending struct {
	configuration string
	acls, quotas  []string
	passwords     map[string]string
}

// follower is a user with a workspace and a fake cluster.
type follower struct {
	*tftest.Workspace
	fake    *kafkatest.Fake
	auditor *kafkatest.Auditor
	// oldProvider is the folder of the provider that stands in for Mongey/kafka.
	oldProvider string

	title      string
	hasMessage bool
	filled     []string
}

// Each case provokes a message or quotes a guide, and does what it says. The plan must then be empty, the records and
// the remote tier must still be there, and the cluster must have exactly the expected accounts. The messages of Kafka's
// own tools are tested on real brokers.
func TestFollow_AdviceHelpsAndLosesNothing(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	oldProvider := buildOldProvider(t)

	for _, test := range instructions() {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			f := newFollower(t, test, oldProvider)
			hasLostRemoteTier := f.fake.WatchRemoteTier()

			want := test.follow(t, f)

			if test.title != "" && !f.hasMessage {
				t.Errorf("the case has not read the message %q", test.title)
			}
			f.Write(want.configuration)
			f.Plan(tftest.NoChanges)
			f.expectAccounts(want)

			if n := f.fake.Requests()["DeleteTopics"]; n != test.deletions {
				t.Errorf("%d topics were deleted", n)
			}
			for _, name := range f.filled {
				if f.fake.Records(name) != 1 || hasLostRemoteTier(name) {
					t.Errorf("topic %s has lost records", name)
				}
			}
		})
	}
}

func TestFollow_CoversAllAdviceAboutTheState(t *testing.T) {
	t.Parallel()
	advice := regexp.MustCompile(`\b((re)?moved (block|\{)|[iI]mport|state (rm|mv)|(un)?taint)\b`)
	topicName := regexp.MustCompile(`".*"`)

	followed := map[string]bool{}
	for _, test := range instructions() {
		followed[topicName.ReplaceAllString(test.title, "")] = true
	}

	for _, catalog := range glob("internal/testdata/messages/*") {
		for _, message := range regexp.MustCompile(`\n(Error|Warning|Advice): `).Split(readText(catalog), -1) {
			title, text, _ := strings.Cut(message, "\n")
			if advice.MatchString(text) && !followed[topicName.ReplaceAllString(title, "")] {
				t.Errorf("no instruction follows the advice of %q", title)
			}
		}
	}
}

// everyoneDescribes is the ACL that every follower's cluster begins with, so that its ACLs are enforced.
const everyoneDescribes = "User:* * ALLOW DESCRIBE TOPIC LITERAL *"

func newFollower(t *testing.T, test instruction, oldProvider string) *follower {
	t.Helper()
	options := tieredFake()
	options.Version = test.kafkaVersion
	options.Permissions = kafkatest.PermissionsOn("*", "Describe")
	options.Users = map[string]string{kafkatest.UserRoot: kafkatest.Password(kafkatest.UserRoot)}
	fake := kafkatest.StartFake(t, options)

	f := &follower{
		Workspace: tftest.WithProvider(t, plainKafka(fake)), fake: fake,
		auditor: kafkatest.NewSASLAuditor(t, fake.Bootstrap()), oldProvider: oldProvider, title: test.title,
	}
	f.authenticateAs(kafkatest.UserRoot, kafkatest.Password(kafkatest.UserRoot))
	return f
}

func (f *follower) authenticateAs(user, password string) {
	f.Env["KAFKASTORAGE_SASL_MECHANISM"] = "scram-sha-512"
	f.Env["KAFKASTORAGE_SASL_USERNAME"], f.Env["KAFKASTORAGE_SASL_PASSWORD"] = user, password
}

// readMessage asserts that an output has the instruction's message, with the advice that the case then follows.
func (f *follower) readMessage(output tftest.Result, advice ...string) tftest.Result {
	f.T.Helper()
	output.Contains(f.T, append(advice, ": "+f.title)...)
	f.hasMessage = true
	return output
}

// provoke plans a configuration, and reads its message.
func (f *follower) provoke(configuration string, advice ...string) tftest.Result {
	f.T.Helper()
	f.Write(configuration)
	return f.readMessage(f.Run("plan", "-no-color", "-input=false"), advice...)
}

// readManual asserts that a page has the advice that the case then follows.
func (f *follower) readManual(page string, advice ...string) {
	f.T.Helper()
	text := tftest.Result{Text: docs(page)}.Flat()
	for _, sentence := range advice {
		if !strings.Contains(text, sentence) {
			f.T.Errorf("%s does not say %q", page, sentence)
		}
	}
}

// fill writes a record to each topic, which must still be there at the end.
func (f *follower) fill(topics ...string) {
	f.T.Helper()
	for _, name := range topics {
		f.auditor.Produce(name)
	}
	f.filled = append(f.filled, topics...)
}

// state runs a subcommand of terraform state.
func (f *follower) state(arguments ...string) {
	f.T.Helper()
	f.MustRun(tftest.Success, append([]string{"state"}, arguments...)...)
}

// swap exchanges the states of two addresses, which needs a third one.
func (f *follower) swap(first, second string) {
	f.T.Helper()
	f.state("mv", first, first+"_spare")
	f.state("mv", second, first)
	f.state("mv", first+"_spare", second)
}

// must fails the test if a change outside Terraform has failed.
func (f *follower) must(err error) {
	f.T.Helper()
	if err != nil {
		f.T.Fatal(err)
	}
}

func (f *follower) expectAccounts(want ending) {
	f.T.Helper()
	credentials := []string{kafkatest.UserRoot + " SCRAM-SHA-512 4096"}
	for name, password := range want.passwords {
		credentials = append(credentials, name+" SCRAM-SHA-512 4096")
		if !f.auditor.Authenticates(name, password) {
			f.T.Errorf("%s cannot authenticate with the expected password", name)
		}
	}

	kafkatest.ExpectObjects(f.T, f.auditor.Credentials(), credentials...)
	kafkatest.ExpectObjects(f.T, f.auditor.ACLs(), append(want.acls, everyoneDescribes)...)
	kafkatest.ExpectObjects(f.T, f.auditor.Quotas(), want.quotas...)
}

// blockIn returns the block of the given type that a message prints, for the topic resource "t".
func blockIn(t *testing.T, message tftest.Result, kind string) string {
	t.Helper()
	block := regexp.MustCompile(`(?ms)^  ` + kind + ` \{$.*?^  \}$`).FindString(message.Text)
	if block == "" {
		t.Fatalf("the message has no %s block:\n%s", kind, message.Text)
	}
	return strings.NewReplacer(
		"OLD_ADDRESS", topicT, "NEW_ADDRESS", "kafkastorage_topic.u", "ADDRESS", topicT, "NAME", "t",
	).Replace(block) + "\n"
}
