// Package openid implements OpenID Connect Core 1.0, as client and as provider, with the authorization code flow only.
//
// A [Service] is the national identity service, which signs people in for us. A [Provider] signs our people in for
// other programs. Neither knows accounts or pages.
//
// The provider has discovery, PKCE with S256 (RFC 7636), the iss parameter (RFC 9207), client secrets in header or
// form, ID tokens signed with RS256, and user info. It has no refresh tokens, no clients without a secret, no request
// objects and no logout. Codes and access tokens live in memory: after a restart a program signs in again.
package openid
