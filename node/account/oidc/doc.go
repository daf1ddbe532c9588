// Package oidc implements OpenID Connect Core 1.0, as client and as provider, with the authorization code flow only.
//
// A [Service] is the national identity service, which signs people in for us. A [Provider] signs our people in for
// other programs. Neither knows accounts or pages.
//
// The provider has discovery, PKCE with S256 (RFC 7636), the iss parameter (RFC 9207), client secrets in header or
// form, ID tokens signed with RS256, and user info. It has no refresh tokens, no clients without a secret, no request
// objects and no logout. Codes and access tokens live in memory: after a restart a program signs in again.
//
// # Sources of the national preset
//
// [National] has met only a mock and oidc-provider. Its claims are what two provincial systems read from the user
// info: OpenCPS (VietOpenCPS/opencps-v2, 2021) and Thanh Hóa's (HuanVu201/DichVuCong_KhoaLuan_PASETO, 2025). Account
// kind 3 is in the second alone. OpenCPS alone shows that there is no discovery, that the secret goes in the form, and
// that user info is fetched by POST. Host, endpoints, scope and LoA1 each appear in the public code of two or more
// portals. All these sources are older than the National Portal of 2026, and VNeID's own service may use other claims.
//
// No source gives the values of loAs, or says whether PKCE, a nonce and published keys are supported. The client
// insists on the nonce.
package oidc
