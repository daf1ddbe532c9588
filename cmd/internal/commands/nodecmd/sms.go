package nodecmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/cli"
	"motcua/node/mail"
	"motcua/node/office/config"
)

// ProviderFlags choose a provider of SMS and its account, for an office or for the province.
type ProviderFlags struct{ change mail.GatewayChange }

// Add adds the flags to a command that has --sms.
func (f *ProviderFlags) Add(c *cli.Command) {
	c.Flags.StringVar(&f.change.Provider, "sms-provider", "",
		"`name` of the provider whose format the gateway has: "+strings.Join(mail.Providers(), ", ")+" or none")
	c.Flags.StringVar(&f.change.Account, "sms-account", "", "the account there, a `list` of NAME=VALUE")
	c.Flags.StringVar(&f.change.Templates, "sms-templates", "", "the ids of its templates, a `list` of KIND=ID")
}

// Resolve replaces what was typed for --sms with the gateway's whole address, where that changes.
func (f ProviderFlags) Resolve(typed *string, before string) (err error) {
	switch word := strings.TrimSpace(*typed); {
	case f == ProviderFlags{} && !strings.HasPrefix(word, "http"):
		return nil
	case word == config.None || word == config.Province:
		return errors.New("--sms " + word + " takes no provider, account or templates")
	}
	f.change.URL = *typed
	*typed, err = f.change.Apply(before)
	return err
}

// Node reaches the node that a command's flags name.
type Node = func(context.Context) (*adminsocket.Client, error)

// TemplatesCommand makes motcua node notices templates.
func TemplatesCommand(addNodeFlags func(*cli.Command) Node) *cli.Command {
	c := cli.New("node notices templates", "", "list the templates of messages that a provider must have registered",
		"motcua node notices templates --data /var/lib/motcua/node\n"+
			"motcua node notices templates --sms-provider vnpt --sms-news asked,ready")
	node := addNodeFlags(c)
	provider := c.Flags.String("sms-provider", "", "`name` of a provider, instead of a node's settings")
	news := c.Flags.String("sms-news", "", "with that: the `news` worth an SMS (default: all)")
	asJSON := c.JSONFlag()
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		g, err := plannedGateway(*provider, cli.List(*news))
		if *provider+*news == "" {
			g, err = gatewayOf(ctx, node)
		}
		if err != nil {
			return err
		}
		return cli.Show(std, *asJSON, g.Registrations(), printTemplates)
	}
	return c
}

// plannedGateway is one that has no contract yet, and so no address.
func plannedGateway(provider string, news []string) (g mail.Gateway, err error) {
	g.News = news
	g.URL, err = mail.GatewayChange{URL: "https://", Provider: cmp.Or(provider, "?")}.Apply("")
	for _, word := range news {
		if mail.ParseNews(word) == mail.None {
			err = fmt.Errorf("news %q: want some of %s", word, strings.Join(mail.Words(), ", "))
		}
	}
	if err != nil {
		return g, cli.Usagef("node notices templates: %v", err)
	}
	return g, nil
}

func gatewayOf(ctx context.Context, node Node) (mail.Gateway, error) {
	var s mail.Settings
	tool, err := node(ctx)
	if err == nil {
		err = tool.Get(ctx, "/notices", &s)
	}
	if err == nil && s.SMS == nil {
		err = errors.New("the node has no SMS gateway; name a provider with --sms-provider instead")
	}
	return *cmp.Or(s.SMS, new(mail.Gateway)), err
}

func printTemplates(w io.Writer, all []mail.Registration) {
	for _, r := range all {
		fmt.Fprintf(w, "%s (%s)", r.Kind, strings.Join(r.Params, ", "))
		if r.ID != "" {
			fmt.Fprintf(w, ", registered as %s", r.ID)
		}
		fmt.Fprintf(w, "\n  %s\n", r.Text)
		if r.Title != "" {
			fmt.Fprintf(w, "    title: %s\n", r.Title)
		}
		for i, name := range r.Params {
			fmt.Fprintf(w, "    %s: text of up to %d characters\n", name, r.Lengths[i])
		}
	}
}
