// Package sso handles single sign-on at an office ([motcua/node/account/oidc]). It stores which service is the
// national identity, which other tools of the office accept the province's accounts, and what those tools learn.
//
// All of it is in the office's store, so the tools work offline and after a restore.
package sso
