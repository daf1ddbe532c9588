// Package provincecmd has the commands that edit or show the province's tables: catalogue, calendar, offices, reforms,
// proposals, accounts, backup targets, and the status of all offices.
package provincecmd
