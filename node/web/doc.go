// Package web is the web server's pages: it mounts every feature on one site. It holds no rule of any dossier.
//
// Each feature is a folder in node/web/pages, and its mount.go lists its addresses. Package
// [motcua/node/web/site] says what all pages promise. The tests here drive the whole site as a browser does.
//
// # Packages
//
// Begin with web.go, which lists the features.
//
//   - pages: a folder for each feature, with its handlers, templates, styles and scripts.
//   - site, middleware, unsent: requests, sessions and errors; reverse proxies and priority; forms that outlast a
//     session.
//   - ui, present: layouts and widgets; the wording that portal and desk share.
//   - storybook, sampler: a sample of every page, and their fixtures.
//   - api: the REST API.
//   - archivepack: the BagIt packages for an archive, with their pages.
package web
