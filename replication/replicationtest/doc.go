// Package replicationtest provides test doubles for messaging. A [Network] loses, repeats and reorders packets, and
// cuts lines. A [Book] stands in for a directory's replica. There are also an outbox and an inbox in memory, and the
// test suites that every [replication.Outbox] and [replication.Inbox] must pass.
//
// All of it works under testing/synctest.
package replicationtest
