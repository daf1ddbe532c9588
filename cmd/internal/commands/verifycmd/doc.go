// Package verifycmd has motcua verify, which checks evidence, signed results, printed sheets, months of statistics and
// archive packages without a network.
package verifycmd
