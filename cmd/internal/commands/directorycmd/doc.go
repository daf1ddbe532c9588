// Package directorycmd has the commands of the directory's servers: motcua directory, key, recovery, release and
// engineer.
package directorycmd
