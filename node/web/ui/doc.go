// Package ui is the widgets: the two layouts, the parts that pages share, the style sheet, and the rendering.
//
// A page is a struct of plain data that implements [Page], and a template. Who may see it and where its data come from
// is the business of its feature. The file of a page, NAME.html, defines "main", and may define "top", "script" and a
// "layout" of its own. Every other name of a template is common to all pages. Shared parts are in _NAME.html.
//
// Rendering is all or nothing: a template that fails writes no byte.
package ui
