// Package sso keeps an office's side of single sign-on ([motcua/node/openid]): which service is the national identity,
// which of the office's other tools the province's accounts open, and what those learn.
//
// All of it lies in the office's store, so tools go on with the line cut, and after a restore.
package sso
