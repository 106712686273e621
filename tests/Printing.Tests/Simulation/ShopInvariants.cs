using Actors.ApiKit.Simulation;

namespace Actors.Printing.Tests.Simulation;

/// <summary>Compares the members, terminals and statistics with each other and with what has been printed.</summary>
internal sealed class ShopInvariants(ShopWorld world)
{
    public const string Charges =
        "printing: the sheets charged equal the sheets that came out, as far as the terminal can tell, less refunds";
    public const string NeverTheRest =
        "printing: a connected terminal never prints the rest of what was cancelled, replaced or deleted";
    public const string PrintsOnce = "printing: one request prints once";
    public const string OneWish = "printing: what she asked for once comes out at most once, and while she is there";
    public const string StaysGone = "withdrawals: a deleted or expired file is gone";

    private readonly Dictionary<string, string> _facts = [];

    private Ledger Ledger => world.Ledger;

    /// <summary>Writes a collection so that its order does not matter.</summary>
    public static string Join<T>(IEnumerable<T> items) =>
        string.Join(" | ", items.Select(item => $"{item}").Order(StringComparer.Ordinal));

    public async Task<Dictionary<string, string>> CheckAsync(Step? step)
    {
        await CheckTerminalsAsync();
        world.Members = await world.Staff.ListAsync("/api/print/members");
        world.Group = (await world.Staff.ListAsync("/api/print/groups")).SingleOrDefault();
        world.Guests = await world.Staff.GetJsonAsync("/api/print/guests");

        // A restore can switch guest printing off.
        world.Withdrawals.ApplyStandingReasons();
        var general = Limits.Read(await world.Staff.GetJsonAsync("/api/print/member-limit"));
        CheckDecisions(general);
        world.Members.ForEach(member => CheckMember(member, general));
        CheckGuests();
        await new FileInvariants(world, _facts).CheckAsync();
        await CheckStatisticsAsync("day", print => $"{Allowances.GetDay(print.CountsAt):O}");
        await CheckStatisticsAsync("terminal", print => world.GetDevice(print.Terminal).Id);
        await CheckStatisticsAsync("member", GetMemberKey);
        await new RefundInvariants(world).CheckAsync();
        await CheckPrintersAsync();
        await world.Door.CheckAsync();
        if (step is ErasureStep erasure)
        {
            await CheckErasureAsync(erasure.Person);
        }

        return _facts;
    }

    /// <summary>The list of members and the statistics must both show this figure.</summary>
    private static int CountReleased(IEnumerable<Print> prints) =>
        prints.Where(print => !print.IsRefunded).Sum(print => print.Released);

    private void CheckDecisions(Limits general)
    {
        var values = new Dictionary<ValueKey, string>
        {
            [new("everyone", "limits")] = $"{general}",
            [new("guests", "settings")] = world.Guests["settings"]!.ToJsonString(),
        };
        foreach (var member in world.Members)
        {
            var identity = Identity.Read(member);
            var person = $"{identity.Person}";
            var isListedOnce = values.TryAdd(new(person, "surname"), identity.Surname);
            Invariant.Holds("printing: a person is listed once", isListedOnce, person);
            values[new(person, "number")] = identity.UnionNumber;
            values[new(person, "group")] = member.Text("groupId");
            values[new(person, "last day")] = member.Text("lastDay");
            values[new(person, "monthly limit")] = $"{Limits.ReadOwn(member).MonthlySheets}";
            values[new(person, "daily limit")] = $"{Limits.ReadOwn(member).DailySheets}";
        }

        world.Decisions.Check(values, MayBeKeptByUndo);
        foreach (var (key, value) in values)
        {
            _facts[$"{key}"] = value;
        }
    }

    /// <summary>By the guide, an undo keeps new members who have started to print, and lasts seven days.</summary>
    private bool MayBeKeptByUndo(string person)
    {
        var account = world.FindMember(Enum.Parse<Person>(person))?.Text("id");
        return Ledger.Uploads.Exists(upload => upload.Account == account)
            || Ledger.Credits.Exists(credit => credit.Account == account)
            || world.Printers.Exists(printer => printer.Account == account)
            || world.Today >= world.Setup.FirstDay.AddDays(7);
    }

    private async Task CheckTerminalsAsync()
    {
        var listed = await world.Staff.ListAsync("/api/print/terminals");
        foreach (var terminal in Enum.GetValues<Terminal>())
        {
            var device = world.GetDevice(terminal);
            var view = listed.Find(row => row.Text("id") == device.Id);
            Invariant.Holds(
                "withdrawals: exactly the removed terminals are gone",
                device.IsRemoved == view is null,
                $"{terminal}"
            );
            if (view is not null)
            {
                Invariant.Agree(
                    "views: a terminal's connection",
                    $"{terminal}",
                    ("it", device.IsConnected),
                    ("the list", view.Flag("connected"))
                );
                CheckJobs(terminal, view.Items("jobs"));
            }

            if (device.IsConnected)
            {
                var reply = await world.Public.PostAsync(
                    "/api/print/terminal-printer",
                    new { qrToken = device.QrCode }
                );
                world.CheckSeparately(() =>
                    Invariant.Holds("printing: the QR code on a screen works", reply.IsSuccess, $"{terminal}: {reply}")
                );
            }
        }
    }

    private void CheckJobs(Terminal terminal, List<JsonNode> jobs)
    {
        var open = Ledger.Prints.FindAll(print => print.Terminal == terminal && print.IsOpen);
        Invariant.Holds(
            "views: a terminal's page lists the jobs that are in progress",
            jobs.Exists(job => job.Flag("isOpen"))
                || !open.Exists(print => print is { IsInProgress: true, Job: not null }),
            $"{Join(open)}: {Join(jobs)}"
        );
        _facts[$"waiting at {terminal}"] = Join(open.Where(print => print.IsWaiting).Select(print => print.Upload));
    }

    private void CheckMember(JsonNode member, Limits general)
    {
        var account = member.Text("id");
        var person = Identity.Read(member).Person;
        Invariant.Holds("withdrawals: an erased member stays erased", !world.Erased.Contains(account), $"{member}");
        var own = Limits.ReadOwn(member);
        var ofGroup = member["groupId"] is null ? new(null, null) : Limits.Read(world.Group!);
        Invariant.Agree(
            "views: a member's own limit wins over the group's, and that over the general one",
            $"{person}",
            ("the settings", own.Or(ofGroup).Or(general)),
            ("the list", Limits.Read(member))
        );

        var allowances = world.Allowances;
        var prints = Ledger
            .Charged.Where(print => print.Account == account && allowances.IsThisMonth(print.CountsAt))
            .ToList();
        var granted = allowances.CountGranted(account, allowances.IsThisMonth);
        var left = allowances.GetLeft(account);
        var held = left is null ? 0 : allowances.CountHeld(upload => upload.Account == account);
        Invariant.Agree(
            Charges,
            $"{person}: printed, released, granted, held, left",
            ("the paper", (prints.Sum(print => print.Told), CountReleased(prints), granted, held, left)),
            (
                "the list",
                (
                    member.Number("printed"),
                    member.Number("released"),
                    member.Number("granted"),
                    member.Number("held"),
                    (int?)member["left"]
                )
            )
        );
    }

    private void CheckGuests() =>
        Invariant.Agree(
            Charges,
            "guests: printed, held",
            (
                "the paper",
                (
                    world.Allowances.CountUsedByGuests(upload => upload.IsGuest),
                    world.Allowances.CountHeld(upload => upload.IsGuest)
                )
            ),
            ("the page", (world.Guests.Number("printed"), world.Guests.Number("held")))
        );

    private string GetMemberKey(Print print)
    {
        if (Ledger.Get(print.Upload).IsGuest)
        {
            return $"{GuestAccount.Id}";
        }

        return world.Erased.Contains(print.Account) ? "" : print.Account;
    }

    private async Task CheckStatisticsAsync(string by, Func<Print, string> getKey)
    {
        var statistics = await world.Staff.GetJsonAsync($"/api/print/statistics?by={by}&from={world.Setup.FirstDay:O}");
        var shown = statistics
            .Items("rows")
            .Select(row => $"{row["key"]}: {row["prints"]}, {row["sheets"]}, {row["released"]}");
        var printed = Ledger
            .Charged.GroupBy(getKey)
            .Select(row => $"{row.Key}: {row.Count()}, {row.Sum(print => print.Told)}, {CountReleased(row)}");
        Invariant.Agree(
            Charges,
            $"prints, sheets and released sheets by {by}",
            ("the paper", (Join(printed), Ledger.Charged.Sum(print => print.Told))),
            ("the statistics", (Join(shown), statistics.Number("sheets")))
        );
    }

    private async Task CheckErasureAsync(Person person)
    {
        var term = Identity.Of(person).StudentNumber;
        var found = (await world.Staff.PostAsync("/api/privacy/search", new { term })).Required().Json;
        var ids = found.Items("groups").SelectMany(group => group.Items("records")).Select(record => record.Text("id"));
        Invariant.Holds("withdrawals: no search finds an erased member", !world.Erased.Overlaps(ids), $"{found}");
    }

    private async Task CheckPrintersAsync()
    {
        foreach (var printer in world.Printers)
        {
            var page = await world.Public.GetAsync(printer.Page);
            var isValid = !printer.IsRevoked && !world.Erased.Contains(printer.Account);
            Invariant.Holds(
                "withdrawals: a printer link works until it is revoked",
                page.IsSuccess == isValid,
                $"{printer}: {page}"
            );
        }
    }
}
