// Package liaison handles consultations and other work with outside parties on a dossier. It consults offices, writes
// to bodies outside the federation, and records their answers. It pauses and resumes the deadline for a financial
// duty, and hands out partial results. Where the law says so, it automatically records silence as consent.
//
// Package dossier has the rules, and [motcua/directory/course] has the workflow of each procedure. Every act works
// offline. Actor, token and errors are the same as for the acts of package office.
package liaison
