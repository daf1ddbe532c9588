package i18n

import "motcua/directory"

// Both is the message of a key of package i18n.
func Both(key string, args ...any) directory.Text {
	return directory.Text{VI: VI.T(key, args...), EN: EN.T(key, args...)}
}

// BothFrom is what a function says in each language.
func BothFrom(words func(Lang) string) directory.Text {
	return directory.Text{VI: words(VI), EN: words(EN)}
}
