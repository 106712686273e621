using Actors.Organisations;

namespace Actors.Platform.Tests.Mail;

public sealed class MailBuilderTests
{
    private readonly MailBuilder _body = new(new OrganisationProfile(), Language.English);

    [Fact]
    public void AddText_LineInTheOtherScript_GetsItsOwnDirection()
    {
        _body.AddText("Welcome.\nمرحبا.");

        Assert.Contains(">Welcome.<br><span dir=\"rtl\">", Build().Html, StringComparison.Ordinal);
    }

    [Fact]
    public void Build_MarkupInEveryArgument_IsEncodedOnlyInTheHtml()
    {
        const string Attack = "\"><script>";
        var link = new MailLink(Attack, $"https://example.org/{Attack}");
        _body
            .SetBanner(Attack, Attack, Attack)
            .AddText($"{Attack}\n{link.Url}")
            .AddNotice(Attack)
            .AddRemark(Attack)
            .AddFootnote(Attack, link)
            .AddButton(link)
            .AddActions([link, link])
            .AddList(Attack, [link, new(Attack, Url: "")])
            .AddCodeCard(new(new byte[1], Attack, Attack, [(Attack, Attack)], Attack, Attack));

        var mail = Build();

        Assert.DoesNotContain("<script", mail.Banner + mail.Html, StringComparison.Ordinal);
        Assert.Contains("&quot;&gt;&lt;script&gt;", mail.Html, StringComparison.Ordinal);
        Assert.DoesNotContain("&lt;", mail.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void Build_SeveralBlocks_PutsEachUrlOnItsOwnLineOfThePlainText()
    {
        _body
            .AddToPlainText("1 June")
            .AddText("Hello\n")
            .AddActions([])
            .AddButton(new("Join", "https://example.org/a"), plainLabel: "Your link:")
            .AddList("Tickets", [new("Ada", "https://example.org/b"), new("Bob", Url: "")]);

        var mail = Build();

        Assert.Equal(
            "1 June\n\nHello\n\nYour link:\nhttps://example.org/a\n\nTickets\nAda\nhttps://example.org/b\nBob\n",
            mail.Text
        );
        Assert.Contains("href=\"https://example.org/a\">Join<", mail.Html, StringComparison.Ordinal);
        Assert.DoesNotContain("1 June", mail.Html, StringComparison.Ordinal);
    }

    [Fact]
    public void AddCodeCard_Twice_ShowsEachCardItsOwnImage()
    {
        var card = new MailCodeCard(new byte[] { 1 }, "QR code", "First", Facts: [], Note: "", Text: "");

        _body.AddCodeCard(card).AddCodeCard(card with { Png = new byte[] { 2 }, Caption = "Second" });

        Assert.Matches("(?s)base64,AQ==.*First.*base64,Ag==.*Second", MailBuilder.GetStandaloneHtml(Build()));
    }

    [Theory]
    [InlineData("https://example.org/a?b=1", true)]
    [InlineData("Hello https://evil.example,", false)]
    [InlineData("javascript:alert(1)", false)]
    public void AddText_Url_IsLinkedOnlyIfItIsAWebUrlAloneOnItsLine(string text, bool isLinked)
    {
        _body.AddText(text);

        Assert.Equal(isLinked, Build().Html!.Contains("<a ", StringComparison.Ordinal));
    }

    private OutgoingMail Build() => _body.Build("1", new("ada@example.org"), "Hello");
}
