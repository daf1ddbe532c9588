// Package session handles sessions and credentials: it keeps people signed in, and checks their passwords.
//
// A session is a token. The node where the person signed in signs it with its own key. Any other node verifies it with
// that office's key from the directory, and needs nothing else. So one sign-in serves every office, also while the
// line is cut.
//
// The token says who the person is, not what they may do: grants are looked up at each request. A session ends early
// if the account is disabled, its password is changed, the node is revoked, or its owner ends it. A node at which it
// is used prolongs it, for that node, up to [MaxLife].
//
// Staff show a second factor beside the password: a code of an authenticator (RFC 6238), the signature of a security
// key (WebAuthn) or a recovery code. This package checks that a factor is right. The caller records each code that was
// used, and refuses it a second time.
//
// Citizens may sign in by a passkey alone: a WebAuthn key that names and checks its owner.
//
// Passwords are kept as argon2id verifiers (RFC 9106) in the PHC string form. Checks use a bounded share of the
// machine, and a part of that share is reserved for the desk.
//
// Wrong passwords are rate-limited, most strictly for each pair of login and place. Looser limits hold for a place
// alone and for a login alone. The guesses of others do not slow a place where the login was right before. A place is
// an address of IPv4 or a /64 of IPv6. The counts are lost when the program stops.
package session
