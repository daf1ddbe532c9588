// Package server is the node's server: it opens an office's data folder, connects its parts, and runs them.
//
// # The data folder
//
//	identity.pem   the node's keys; whoever has it is the office
//	identity-next.pem, identity-former/  keys to come, and once in use: see below
//	enrolment      which office this is, and the province it belongs to
//	*.spare        copies of identity.pem and enrolment with a checksum, as secret as they are
//	replica/       the newest verified edition of the directory
//	store/         dossiers, outbox, inbox (package store)
//	blobs/         attachments, sealed (package blob)
//	formfiles/     the files of the catalogue (package formfile)
//	spool/         chunks of parcels on their way (package spool)
//	receipts.json  the account at the provider of receipts, absent where none is asked
//	tax.json       where the summaries of receipts are sent, absent where people deliver them
//	payment.json, bank.json  the payment platform and the bank; they name the files with the secrets
//	signing.json   the signing program, the trusted roots and the phones' services, absent where there are none
//	notices.json   the office's own ways to applicants; it names the files with the secrets
//	common/        the secrets of the province's ways (package config)
//	https/         keys and certificates of the pages (package https)
//	drill/         scratch, while a restore drill runs (package restorecheck)
//	update/        programs that the province has offered, and the snapshot (package update)
//	standby.json   the office's standby or move, or that it has left this machine (package standby)
//	standby/       in the place of all else on a standby: its copy of the office
//	forks/         editions that contradict each other: evidence against the directory, absent where there is none
//
// # Order
//
// A node answers people as soon as its store is open; it needs nobody outside for that. It stops in the reverse order:
// pages first, then the courier, the store last. So it acknowledges nothing that is not stored.
//
// # Taking new keys
//
// The node first makes and stores the next keys. It asks the directory to replace the old ones, and retries until it
// gets an answer. It starts using them with the first edition that names them, whoever brings that edition. Then it
// moves the old file to identity-former/, and renames the next one. After a crash or a lost answer it repeats the same
// steps. The old keys sign nothing more, but still open what is sealed to them.
//
// # Limits
//
// It knows no rule of any dossier, and reads no flags.
//
// # Packages
//
// Begin with the type [Server].
//
//   - handler: joins pages and API.
//   - https: certificates.
//   - update: software updates, and their rollback.
//   - standby: a second machine, failover and moves.
package server
