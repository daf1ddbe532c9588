package cli

import (
	"errors"
	"flag"
	"io"
	"log/slog"
	"os"
	"strings"

	"motcua/directory/input"
)

// SettingsFile has lines NAME=VALUE for a whole machine. They hold under sudo and systemd too, which pass on no
// environment.
const SettingsFile = "/etc/default/motcua"

var settings = []Topic{
	{"MOTCUA_CLAMD", "the socket of ClamAV's daemon, which then scans an office's files"},
	{"MOTCUA_DATA", "the data folder where --data is left out (default: that of the installed service)"},
	{"MOTCUA_LANG", "vi or en, for every command that has --lang"},
	{"MOTCUA_LOG", "json: servers log a line of JSON for each record (default: text)"},
}

// Setting returns a variable of the environment, or else its value in [SettingsFile].
func Setting(name string) string {
	if value, set := os.LookupEnv(name); set {
		return value
	}
	file, _ := os.ReadFile(SettingsFile) // few machines have one
	return settingIn(string(input.Decode(file)), name)
}

// settingIn reads a file as systemd reads an EnvironmentFile: the last line of a name counts.
func settingIn(file, name string) (value string) {
	for line := range strings.Lines(file) {
		if key, rest, ok := strings.Cut(line, "="); ok && strings.TrimSpace(key) == name {
			value = strings.Trim(strings.TrimSpace(rest), `"'`)
		}
	}
	return value
}

// Given tells whether a flag stands on the command line.
func (c *Command) Given(name string) (given bool) {
	c.Flags.Visit(func(f *flag.Flag) { given = given || f.Name == name })
	return given
}

// Language adds --lang, which takes vi or en and refuses all else.
func (c *Command) Language(byDefault string) *string {
	c.Flags.Var((*language)(&byDefault), "lang", "`language` of the output: vi or en")
	return &byDefault
}

type language string

func (l *language) String() string { return string(*l) }

func (l *language) Set(s string) error {
	if s != "vi" && s != "en" {
		return errors.New("want vi or en")
	}
	*l = language(s)
	return nil
}

// ChooseLanguage sets a command's --lang from MOTCUA_LANG, unless it is given. JSON does not follow the setting.
func (c *Command) ChooseLanguage() error {
	if c.Flags.Lookup("lang") == nil || c.Given("lang") || c.Given("json") {
		return nil
	}
	chosen := Setting("MOTCUA_LANG")
	switch lang, _, _ := strings.Cut(strings.ReplaceAll(strings.ToLower(chosen), "-", "_"), "_"); lang {
	case "":
		return nil
	case "vi", "en":
		return c.Flags.Set("lang", lang)
	}
	return Usagef("MOTCUA_LANG is %q; set it to vi or en, in the environment or in %s", chosen, SettingsFile)
}

// NewLog returns a server's log, in the format of MOTCUA_LOG. A wrong setting stops no server: it is logged.
func NewLog(w io.Writer, level slog.Level) *slog.Logger {
	options := &slog.HandlerOptions{Level: level}
	format := Setting("MOTCUA_LOG")
	if strings.EqualFold(format, "json") {
		return slog.New(slog.NewJSONHandler(w, options))
	}
	log := slog.New(slog.NewTextHandler(w, options))
	if format != "" && !strings.EqualFold(format, "text") {
		log.Warn("MOTCUA_LOG is neither json nor text, so the log is text")
	}
	return log
}
