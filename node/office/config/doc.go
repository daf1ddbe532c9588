// Package config applies the configuration for mail, SMS and limits at a node: the office's own if it has one, and
// otherwise the province's ([motcua/directory/settings]).
//
// The province's secrets are fetched from the directory once and kept in files that only the node reads. Notices wait
// until the secret that they need has arrived.
package config
