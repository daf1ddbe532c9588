// Package doctorcmd has motcua doctor, for a node, a host, a directory server or whatever a folder holds. The checks
// are in package doctor.
package doctorcmd
