using Actors.Importing;

namespace Actors.Tallying.Tests.Stores;

public abstract partial class AttendanceConformance<THarness>
{
    private const string PastBarcode = "0012345678901";

    private static readonly CertificateSecret s_secret = new([.. new byte[32]]);

    /// <param name="difference">How the past ticket of Ada Lovelace differs from the usual one.</param>
    [Theory]
    [InlineData("", "Name;Session|Grace Hopper;{past}")]
    [InlineData("", "Name;Session;uuid|Grace Hopper;{next};{ticket}")]
    [InlineData("", "Name;Session;Ticket number|Grace Hopper;{next};42")]
    [InlineData("not indexed", "Name;Session;Ticket number|Grace Hopper;{next};42")]
    [InlineData("renumbered", "Name;Session;Ticket number|Grace Hopper;{next};42")]
    [InlineData("", "Name;Session;Barcode|Grace Hopper;{next};0012345678901")]
    [InlineData("", "Name;Session;Barcode|Ada Lovelace;{next};12345678901")]
    [InlineData("", "Name;Session;Remark|Grace Hopper;{next};see 0012345678901")]
    [InlineData("", "Name;Session|Lovelace, Ada;{next}|Grace Hopper;{next}|Alan Turing;{next}")]
    [InlineData("no number", "Name;Session|Ada Lovelace;{next}|Ada Lovelace;{next}")]
    [InlineData("", "Name;Session;Locker;Member|Ada Lovelace;{next};L1;M7|Grace;{next};L3;M9")]
    [InlineData("imported", "Name;Session|Grace Hopper;{next}")]
    [InlineData("derived and erased", "Name;Session|Grace Hopper;{next}")]
    public async Task ImportPlan_FileRefersToAPastTicket_IsAsWithAllTicketsButLoadsNoOtherSession(
        string difference,
        string file
    )
    {
        var older = await AddSessionAsync(Scans.Time.AddDays(-14));
        var past = await AddSessionAsync(Scans.Time.AddDays(-7));
        var next = await AddSessionAsync(Scans.Time.AddDays(7));
        var bystander = await AddTicketAsync(older);
        await SaveTicketAsync(
            CreateTicket("Mary Somerville", next) with
            {
                Metadata = [new("Locker", "L2"), new("Member", "M8")],
            }
        );
        await SaveCertificateAsync(Guid.NewGuid(), new TextPair("name", "Pass"));
        await UpdateIndexAsync(Index);
        var ticket = await SavePastTicketAsync(difference, past, next);
        var table = ReadTable(
            file.Replace("{past}", $"{past.Id}").Replace("{next}", $"{next.Id}").Replace("{ticket}", $"{ticket}")
        );
        var loader = Storage.GetService<ImportTicketLoader>();
        var empty = new EventTickets(
            s_secret,
            new(Revision: 0, [Scans.Rules], HighestLimit: 1),
            [],
            new Dictionary<Guid, byte[]>()
        )
        {
            Sessions = new[] { older, past, next }.ToDictionary(session => session.Id),
            Now = Scans.Time,
            MaxMissing = 10,
        };

        var (plan, known) = Assert.NotNull(await loader.TryPlanWithLookupsAsync("expo", table, empty, Cancellation));

        var all = await loader.LoadAllAsync("expo", empty, Cancellation);
        var withoutPast = all with { Tickets = [.. all.Tickets.Where(other => other.SessionId != past.Id)] };
        Assert.Equal(Describe(Plan(all)), Describe(plan));
        Assert.NotEqual(Describe(Plan(withoutPast)), Describe(plan));
        Assert.DoesNotContain(bystander, known.Tickets.Select(other => other.Id));

        ImportPlan Plan(EventTickets tickets) => ImportPlanner.Plan(AttendeeFileReader.Read(table, tickets), tickets);
    }

    private static ImportTable ReadTable(string file)
    {
        var rows = file.Split('|').Select((line, index) => new SheetRow(index + 1, [.. line.Split(';')]));
        return ImportTable.FromBestSheet([new Sheet("List", [.. rows])], AttendeeFields.WithSessions, headerLine: 1);
    }

    private static string Describe(ImportPlan plan) =>
        string.Join(
            '\n',
            [
                .. plan.Rows.Select(row =>
                    $"{row.CertificateId} {row.Key} {row.Result.Outcome} {row.Result.Problem?.Code} "
                    + string.Join(' ', row.Result.Warnings.Select(warning => warning.Code))
                ),
                .. plan.File.Context.Table.Rows.SelectMany(row => row.Cells, plan.File.Context.ShowCell),
                .. plan.Questions.Select(question => $"{question.Id} {question.Answer} {question.Suggestion}"),
                $"{plan.MissingCount} missing",
                .. plan.Missing!.Select(missing => missing.ToString()),
            ]
        );

    private static CertificateInfo CreateTicket(string name, EventSession session)
    {
        var (from, until) = session.GetValidity();
        return new(
            Guid.NewGuid(),
            "expo",
            [new("name", name)],
            [],
            from,
            until,
            1,
            Revoked: false,
            "AC1:",
            SessionId: session.Id
        );
    }

    private async Task SaveTicketAsync(CertificateInfo ticket) =>
        await Storage.GetService<CertificateStore>().SaveAsync(ticket, "ABCD1234");

    private async Task<Guid> SavePastTicketAsync(string difference, EventSession past, EventSession next)
    {
        var identity = $"{PersonKey.Create("", "", "Grace Hopper").Identity}\nsession {next.Id}";
        var usual = CreateTicket("Ada Lovelace", past) with
        {
            Metadata = [new("reference", "0042"), new("Member", "M7")],
            Barcodes = [s_secret.HashBarcode(PastBarcode)],
        };
        var ticket = difference switch
        {
            "no number" => usual with { Metadata = [] },
            "renumbered" => usual with { Revoked = true },
            "derived and erased" => CreateTicket("", past) with
            {
                Id = s_secret.GetAttendeeId($"0:{identity}"),
                Revoked = true,
                Erased = true,
            },
            _ => usual,
        };
        await SaveTicketAsync(ticket);
        if (difference == "renumbered")
        {
            await SaveTicketAsync(CreateTicket("Ada Lovelace", past) with { Lineage = new(ticket.Id, ticket.Id, 1) });
        }

        if (difference == "imported")
        {
            var baseline = $$"""{"identity":"{{s_secret.HashImportedValue($"identity\n{identity}")}}"}""";
            await Storage
                .GetService<ImportBaselineStore>()
                .SaveAsync(new Dictionary<Guid, string> { [ticket.Id] = baseline }, Cancellation);
        }

        if (difference != "not indexed")
        {
            await UpdateIndexAsync(Index);
        }

        return ticket.Id;
    }
}
