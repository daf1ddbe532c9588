// Package account handles authentication and authorisation: accounts, passwords, second factors, sessions, roles and
// delegations. Staff can sign in offline. A change of an account needs the directory.
//
// People sign in by login, identity number, telephone number or e-mail address. An identity number is only a claim
// until [Proofs] has verified it. A telephone number or address can recover a lost password only after [Codes] has
// confirmed it.
//
// Five accounts can share a telephone number or address. The password tells them apart, and accounts that have
// confirmed the contact are tried first. Each sign-in by a shared number counts as a guess, even with the right
// password. Wrong reset codes slow only the device that tries them: a code is too long to guess, and its owner must
// not be locked out.
//
// A passkey or security key whose signature counter has not grown is refused as a copy, unless it has reported that
// it is synced. Changing a password keeps the passkeys; recovering a lost password removes them.
//
// # Packages
//
// Begin with the type [Accounts].
//
//   - session: sessions, passwords and second factors.
//   - staff: an admin makes the accounts of colleagues.
//   - apikey: API keys.
//   - oidc, sso, techid: OpenID Connect; sign-in by the national identity and for other tools; national account ids.
//   - signinlog: who has signed in, and who has failed to.
//   - entrypoint: one address for all offices of a province.
package account
