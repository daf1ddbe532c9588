// Package web is the web server's pages: it mounts every feature on one site. It holds no rule of any dossier.
//
// Each feature is a folder in node/web/pages, and its mount.go lists its addresses. Package
// [motcua/node/web/site] says what all pages promise. The tests here drive the whole site as a browser does.
package web
