// Package setup puts the settings for mail, SMS and limits in force at a node: the office's own where it has any, and
// else those of the province ([motcua/directory/common]).
//
// The province's secrets are fetched from the directory once and kept in files that only the node reads. While one has
// not come, notices wait as they do for any secret that cannot be read.
package setup
