using Actors.Api.Importing;
using Actors.Importing;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Extensions.Configuration;
using static Actors.Tallying.Tests.Rules.ImportedFields;

namespace Actors.Tallying.Tests.Rules;

/// <summary>Tests what files do to an event in memory. Every plan is also compared with its golden file.</summary>
public sealed partial class ImportPlannerTests
{
    private readonly SimulatedEvent _event = new();
    private readonly ImportPlanWriter _writer = new();
    private int _planCount;

    [Theory]
    [InlineData(
        "Ticket Full Name,Order Email,Void Status,Ticket Reference\nAda Roy,a@example.org,,A-1\nBob,,voided,A-2",
        "Ada Roy|a@example.org|A-1"
    )]
    [InlineData(
        "name,first_name,last_name,approval_status,ticket_name\nAda Roy,Ada,Roy,approved,VIP\nBob Li,Bob,Li,declined,VIP",
        "Ada Roy|VIP"
    )]
    [InlineData("Nom adhérent;Prénom adhérent;Nom payeur;Prénom payeur\nRoy;Ada;Li;Bob", "Ada Roy")]
    [InlineData("Nom participant;Supprimé;Statut du billet\nAda;Non;Payé\nBob;Oui;Payé", "Ada")]
    public void Import_OfOtherTicketShopFormats_CreatesTicketsOnlyForValidOrders(string file, string person)
    {
        Import(file);
        Assert.Equal([person], ListAttendees().Select(JoinFieldValues));
    }

    [Theory]
    [InlineData("03/04/2036", "dates=dayFirst", "2036-04-04 00:00")]
    [InlineData("3/4/36 6:30 PM", "dates=monthFirst", "2036-03-04 18:30")]
    [InlineData("03.04.2036 à 9h30", "dates=dayFirst", "2036-04-03 09:30")]
    [InlineData("2036-04-03 18:30", "", "2036-04-03 18:30")]
    [InlineData("03/04/2036", "", null)]
    [InlineData("13/04/2036", "dates=monthFirst", null)]
    public void Import_Date_UsesTheGivenDayMonthOrderAndNeverGuesses(string date, string query, string? end)
    {
        Assert.Equal(
            end is null ? "1 refused, line 2 date_invalid" : "1 new",
            Import($"Name;Valid until\nAda;{date}", query)
        );
        Assert.Equal(end, FormatLocalTime(ListAttendees().SingleOrDefault()?.ValidityEnd));
    }

    [Fact]
    public void Import_InvalidRows_AreReportedWithTheirLineNumbers() =>
        Assert.Equal(
            "3 new, 4 refused, line 4 duplicate, line 5 name_missing, line 7 number_rounded, line 8 too_many_cells, "
                + "line 6 email_invalid",
            Import(
                "Name;Email;Ticket #\nAda;;1\n\nBob;;01\n;;2\nCy;cy at home;3\nDi;;1,23457E+12\nEd;;4;5\nJo \"Jojo\" Roy"
            )
        );

    [Theory]
    [InlineData("Ada;a@example.org\nAda;b@example.org", "Ada", "1 refused, line 2 ambiguous")]
    [InlineData("Ada", "Ada;a@example.org\nAda;b@example.org", "2 refused, line 2 ambiguous, line 3 ambiguous")]
    [InlineData("Ada;;1\nAda;;2", "Ada;;;refunded", "1 refused, line 2 ambiguous")]
    [InlineData("Ada", "Ada;a@example.org\nAda", "1 new, 1 unchanged")]
    public void Import_WithAnAmbiguousMatchByName_RefusesTheRow(string first, string second, string summary)
    {
        Import($"Name;Email;Ticket #;Status\n{first}");
        Assert.Equal(summary, Import($"Name;Email;Ticket #;Status\n{second}", "revoke=true"));
    }

    [Fact]
    public void Reimport_UpdatesReplacementTickets_AndDoesNotRestoreRevokedOnes()
    {
        Import("Name;Ticket #\nAda;1\nBob;2\nCy;");
        var people = ListAttendees();
        Array.ForEach(people[1..], person => _event.Tickets.Revoke(person.Id));
        var replacement = _event.Tickets.Replace(people[0].Id);

        Assert.Equal(
            "1 updated, 2 refused, line 3 certificate_revoked, line 4 certificate_revoked, line 2 renamed",
            Import("Name;Ticket #\nAda King;1\nBob;2\nCy;3")
        );
        Assert.Equal([$"{replacement} Ada King"], ListAttendees().Select(person => $"{person.Id} {person.Name}"));
    }

    [Fact]
    public void Import_TicketCancelledLater_IsBlockedAndRevokedOnlyOnRequest()
    {
        const string Later = "Name;Status\nAda;refunded\nBob;cancelled\nBob;paid";
        Import("Name\nAda\nBob");

        Assert.Equal("1 unchanged, 1 cancelled, 1 blocked, line 2 cancelled_blocked", Import(Later));
        Assert.True(ListAttendees()[0].Blocked);
        Assert.Equal("1 unchanged, 1 cancelled, 1 revoked", Import(Later, "revoke=true"));
        Assert.Equal("Bob", Assert.Single(ListAttendees()).Name);
    }

    private static string? FormatLocalTime(DateTimeOffset? time) =>
        time is { } known ? $"{TimeZones.Find(SimulatedEvent.TimeZoneId).ToLocalTime(known):yyyy-MM-dd HH:mm}" : null;

    /// <summary>Reads options that are written like the query of the import route.</summary>
    private static ImportQuery ParseOptions(string query)
    {
        var values = QueryHelpers.ParseQuery(query).Select(pair => KeyValuePair.Create(pair.Key, (string?)pair.Value));
        var options = new ImportQuery();
        new ConfigurationBuilder().AddInMemoryCollection(values).Build().Bind(options);
        return options;
    }

    private ImportPlan Plan(byte[] file, string query)
    {
        var sheets = SheetReader.Read(new MemoryStream(file), charset: null, TestContext.Current.CancellationToken);
        var plan = _event.Plan(ImportEndpoints.CreateTable(sheets, ParseOptions(query), AttendeeFields.All));
        _planCount++;
        GoldenPlanFile.Verify(_planCount, _writer.Write(plan, SimulatedEvent.Secret));
        return plan;
    }

    /// <summary>Imports a file with the suggested answers, as a user of the console does by default.</summary>
    private string Import(string file, string query = "") => ImportAsAnswered(file, $"suggestions=true&{query}");

    /// <summary>Returns the counts of the outcomes, followed by the errors and then the warnings.</summary>
    private string Import(byte[] file, string query)
    {
        var plan = Plan(file, query);
        if (!query.Contains("preview=true", StringComparison.Ordinal))
        {
            _event.Apply(plan);
        }

        var rows = plan.Rows.Select(row => row.Result).ToList();
        var counts = rows.CountBy(row => row.Outcome)
            .OrderBy(count => count.Key)
            .Select(count => $"{count.Value} {count.Key}".ToLowerInvariant());
        var errors = rows.Where(row => row.Problem is not null).Select(row => Describe(row, row.Problem!));
        return string.Join(", ", counts.Concat(errors).Concat(rows.SelectMany(row => row.Warnings, Describe)));

        static string Describe(ImportRow row, ImportProblem problem) => $"line {row.Source.Line} {problem.Code}";
    }

    private string ImportAsAnswered(string file, string query = "") => Import(Encoding.UTF8.GetBytes(file), query);

    private string ImportSample(string name, string query) => Import(SampleFiles.Read($"import/{name}"), query);

    private List<QuestionResponse> ListOpenQuestions(string file, string query)
    {
        var open = Plan(Encoding.UTF8.GetBytes(file), query).Questions.Where(question => question.Answer is null);
        return [.. open.Select(question => QuestionResponse.From(question, Language.English))];
    }

    private CertificateInfo[] ListAttendees() =>
        [
            .. _event
                .Tickets.List()
                .Where(person => !person.Revoked)
                .OrderBy(person => person.Name, StringComparer.Ordinal),
        ];

    private Guid[] ListTicketIds() => [.. ListAttendees().Select(ticket => ticket.Id).Order()];

    private Guid? FindBarcodeOwner(string barcode)
    {
        var hash = SimulatedEvent.Secret.HashBarcode(barcode);
        return _event.Tickets.List().Find(ticket => ticket.Barcodes?.Contains(hash) is true)?.Id;
    }

    private void AddByHand(ImmutableArray<TextPair> data, ImmutableArray<TextPair> metadata) =>
        _event.Tickets.Issue(Guid.NewGuid(), new(Fields: new(data, metadata)));

    private void EditAtTheDesk(string name, string email, TicketEdit? edit = null) =>
        _event.Tickets.Change(Assert.Single(ListTicketIds()), (edit ?? new()) with { Name = name, Email = email });
}
