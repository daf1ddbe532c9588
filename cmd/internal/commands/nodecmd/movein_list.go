package nodecmd

import (
	"context"
	"maps"

	"motcua/cmd/internal/cli"
	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/input"
	"motcua/node/integration/migrate"
)

// loadAnswers reads --means. For dossiers and lists it connects to the node, which remembers earlier answers.
func (m *move) loadAnswers(ctx context.Context) (err error) {
	kind := m.book.Kind
	if kind == migrate.OfOffices || kind == migrate.OfAccounts {
		m.book.Meanings, err = m.means.Load(string(kind), kind.Choices())
		return err
	}

	if m.given, err = m.means.Given(kind.Choices()); err != nil {
		return err
	}
	m.book.Meanings = &catalogue.Meanings{Answers: maps.Clone(m.given)}

	fileAlone := m.verb == "lint" && *m.Data+m.office == ""
	if kind == migrate.OfDossiers && fileAlone {
		return nil
	}
	if m.Tool, err = (nodeFlags{m.C, m.Data, &m.office}).client(ctx); err != nil {
		return err
	}

	if kind == migrate.OfDossiers {
		var province migrate.Province
		if err := m.Tool.Get(ctx, "/move-in/province", &province); err != nil {
			return cli.Errorf("%s: ask the office's node: %w", m.C.Name, err)
		}
		m.book.ReadFor(province)
	}
	return m.shareAnswers(ctx, false)
}

// shareAnswers gets the node's answers about dossiers. With publish, the node remembers those that were given.
func (m *move) shareAnswers(ctx context.Context, publish bool) error {
	order := map[string]any{"Answers": m.given, "Publish": publish}
	if err := m.Tool.Post(ctx, "/move-in/meanings", order, m.book.Meanings); err != nil {
		return cli.Errorf("%s: ask the office's node: %w", m.C.Name, err)
	}
	return nil
}

// read adds a file to the book. A list is read by the node.
func (m *move) read(name string, file []byte) error {
	if m.book.Kind != migrate.OfList {
		return m.book.Read(name, file)
	}
	if m.list.Name != "" || len(file) > migrate.MaxList {
		return cli.Errorf("give one list at a time, of at most %d MiB", migrate.MaxList>>20)
	}
	m.list.Name, m.list.File = name, file
	return nil
}

func (m *move) planList(ctx context.Context) (publisher, error) {
	day, ok := input.Date(m.exported)
	if !ok && m.exported != "" {
		return nil, cli.Usagef("%s: --exported: want a day such as 25/11/2026", m.C.Name)
	}
	m.list.System, m.list.Day = m.system, directory.Date(day)

	send := func(ctx context.Context, publish bool) error {
		order := map[string]any{"List": m.list, "Answers": m.given, "Publish": publish}
		if err := m.Tool.Post(ctx, "/move-in/list", order, &m.book.Report); err != nil {
			return cli.Errorf("%s: %w", m.C.Name, err)
		}
		return nil
	}
	return func(ctx context.Context, _ cli.Stdio) error { return send(ctx, true) }, send(ctx, false)
}
