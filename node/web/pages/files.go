// Package pages has the files that the features keep beside their code. Each folder below is one feature: its
// handlers, templates, styles, scripts and samples. Its words are in package i18n.
//
// A feature has a function Mount, which gives routes and menu entries to a [motcua/node/web/site.Host], and fills
// the slots of the features before it. Package web lists them in order. A feature imports only earlier ones.
// Tables, jobs and topics belong to a service: see [motcua/node/office/services].
//
// Its files are found by their names, so nothing is registered:
//
//   - NAME.html: the template of a page; _NAME.html: parts of templates. See package ui;
//   - portal-NAME.css: styles for portal and desk; front-NAME.css and desk-NAME.css: for one of them alone;
//   - NAME.js: a script, which [motcua/node/web/ui.ScriptNamed] finds.
//
// The names of templates, styles and scripts are common to all features.
package pages

import "embed"

// Files has those files, by FEATURE/NAME.
//
//go:embed */*.html */*.css */*.js
var Files embed.FS
