namespace Actors.Tallying.Tests.Api;

public sealed class TicketPlaceholdersTests
{
    [Fact]
    public void Translate_WithOnlyTheSubjectReworded_KeepsTheLanguageForItsDate()
    {
        var german = Languages.Find("de")!;
        var french = DefaultTicketMail.Create("expo", site: "", Languages.Find("fr")!) with
        {
            Subject = "Rendez-vous le {date}",
            WordingLanguage = "fr",
        };

        var translated = DefaultTicketMail.Translate(french, german);

        Assert.Equal((french.Subject, "fr"), (translated.Subject, translated.WordingLanguage));
        Assert.Equal(DefaultTicketMail.GetText(german), translated.Text);
    }

    [Theory]
    [InlineData("{firstname}")]
    [InlineData("{ name }")]
    [InlineData("{{name}}")]
    [InlineData("{Name}")]
    [InlineData("{prénom}")]
    [InlineData("{}")]
    [InlineData("{name")]
    [InlineData("name}")]
    [InlineData("{name}}")]
    [InlineData("${name}")]
    [InlineData("｛name｝")]
    [InlineData("*|FNAME|*")]
    [InlineData("%name%")]
    [InlineData("%%first_name%%")]
    [InlineData("[first_name]")]
    [InlineData("[First name]")]
    [InlineData("[[guest]]")]
    [InlineData("<<Name>>")]
    [InlineData("«Prénom»")]
    [InlineData("$first_name")]
    [InlineData("((first name))")]
    [InlineData("<%= name %>")]
    [InlineData("%first name%")]
    [InlineData("#name#")]
    [InlineData("@@name@@")]
    [InlineData("__name__")]
    [InlineData("«First Name»")]
    [InlineData("[your name]")]
    [InlineData("[Contact.FirstName]")]
    [InlineData("[FNAME,fallback=friend]")]
    public void FindUnknown_LookAlike_IsNamed(string text) =>
        Assert.Equal(text, TicketPlaceholders.FindUnknown($"Hello {text}, welcome."));

    [Theory]
    [InlineData("*|EMAIL|*")]
    [InlineData("%%email%%")]
    public void FindUnknown_MergeTagInALink_IsNamed(string text) =>
        Assert.Equal(text, TicketPlaceholders.FindUnknown($"See https://example.org/survey?who={text}"));

    [Theory]
    [InlineData("{name} {first_name}{last_name} {event} {date} {place} {ticket_type} {company} {organisation}")]
    [InlineData("[Reminder] 10% off for members, 20% for students, from $5")]
    [InlineData("See https://example.org/caf%C3%A9ine%20bar?x[first_name]=1")]
    [InlineData("Le « nom » du lieu, write to <jo_doe@example.org>")]
    [InlineData("__Important__ #gala#2027 (Hall B (upstairs)) [see floor_plan.pdf] [1, 2] Signed: ________")]
    public void FindUnknown_OrdinaryText_IsAccepted(string text) => Assert.Null(TicketPlaceholders.FindUnknown(text));

    [Theory]
    [InlineData("{date}")]
    [InlineData("{place}")]
    public void FindProblem_DetailThatTheEventLacks_IsAnError(string text) =>
        Assert.NotNull(TicketPlaceholders.FindProblem(text, new EventDetails("Europe/Paris")));

    [Fact]
    public void Fill_ValueThatLooksLikeAPlaceholder_IsNotExpanded()
    {
        var ticket = CreateTicket(new PersonName("{event}", "$1", "{event} $1"));

        var text = TicketPlaceholders.Fill("{first_name}/{last_name} at {event}", ticket, "", "", Language.English);

        Assert.Equal("{event}/$1 at Gala", text);
    }

    [Theory]
    [InlineData("Ada Lovelace", "Ada Lovelace")]
    [InlineData("", "ada@example.org")]
    public void Fill_WithoutAFirstName_FallsBackToTheNameOrAddress(string name, string expected)
    {
        var ticket = CreateTicket(new PersonName("", "", name));

        Assert.Equal(
            expected,
            TicketPlaceholders.Fill("{first_name}", ticket, "ada@example.org", "", Language.English)
        );
    }

    [Fact]
    public void Fill_Link_PutsEachTicketOnItsOwnLine()
    {
        IssuedTicket[] tickets = [CreateTicket(new("", "", "Ada")), CreateTicket(new("", "", ""))];
        var links = new TicketBundle(Recipients.Parse("ada@example.org"), tickets).FormatLinks(Language.English);

        var text = TicketPlaceholders.Fill("See:{ticket_link}Bye", tickets[0], "", "", Language.English, links);

        Assert.Null(TicketPlaceholders.FindUnknown("{ticket_link}"));
        Assert.Equal($"See:\nCODE Ada\n{tickets[0].Links.Page}\n\nCODE\n{tickets[1].Links.Page}\nBye", text);
    }

    [Theory]
    [InlineData(1, true)]
    [InlineData(5, false)]
    [InlineData(20, true)]
    public void Fill_Date_NamesPastSessionsOnlyIfAllAreOver(int today, bool namesFirst)
    {
        var ticket = CreateTicket(new("", "", "Ada"));
        var bundle = new TicketBundle(Recipients.Parse("ada@example.org"), [ForSession(day: 2), ForSession(day: 16)]);

        var text = TicketPlaceholders.Fill("{date}", bundle.Summarise(GetNoon(today)), "", "", Language.English);

        Assert.Equal(namesFirst, text.Contains("Saturday 2 January", StringComparison.Ordinal));
        Assert.Contains("Saturday 16 January", text, StringComparison.Ordinal);

        static DateTimeOffset GetNoon(int day) => new(2027, 1, day, 12, 0, 0, TimeSpan.Zero);

        IssuedTicket ForSession(int day) =>
            ticket with
            {
                Validity = ticket.Validity with { Session = new TimeWindow(GetNoon(day), GetNoon(day).AddHours(1)) },
            };
    }

    private static IssuedTicket CreateTicket(PersonName name) =>
        new(
            "Gala",
            new("UTC"),
            name,
            "",
            "",
            TypeColour: null,
            "QR",
            "CODE",
            new(EntryRules.CreateDefault("UTC"), Type: null, Start: null, End: null),
            new("", "gala", Guid.NewGuid(), "key")
        );
}
