// Package openid speaks OpenID Connect Core 1.0 in both directions, by the authorization code flow alone.
//
// A [Service] signs people in for us: it is the national identity. A [Provider] signs our people in for other
// programs. Neither knows accounts or pages.
//
// The provider has discovery, PKCE with S256 (RFC 7636), the iss parameter (RFC 9207), client secrets in header or
// form, ID tokens signed with RS256, and user info. It has no refresh tokens, no clients without a secret, no request
// objects and no logout. Codes and access tokens live in memory: after a restart a program signs in again.
package openid
