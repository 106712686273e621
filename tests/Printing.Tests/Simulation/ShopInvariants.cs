using Actors.ApiKit.Simulation;

namespace Actors.Printing.Tests.Simulation;

/// <summary>Compares the members, terminals and statistics with each other and with what has been printed.</summary>
internal sealed class ShopInvariants(ShopWorld world)
{
    public const string Charges = "printing: sheets charged are sheets printed less refunds";
    public const string PrintsOnce = "printing: one request prints once";
    public const string OneWish = "printing: what she asked for once comes out at most once, and while she is there";
    public const string StaysGone = "withdrawals: a deleted or expired file is gone";

    private readonly Dictionary<string, string> _facts = [];

    private Ledger Ledger => world.Ledger;

    public async Task<Dictionary<string, string>> CheckAsync(Step? step)
    {
        world.Members = await world.Staff.ListAsync("/api/print/members");
        world.Guests = await world.Staff.GetJsonAsync("/api/print/guests");
        var general = Limits.Read(await world.Staff.GetJsonAsync("/api/print/member-limit"));
        CheckDecisions(general);
        await CheckTerminalsAsync();
        world.Members.ForEach(member => CheckMember(member, general));
        CheckGuests();
        await new FileInvariants(world, _facts).CheckAsync();
        await CheckStatisticsAsync("day", printout => $"{Allowances.GetDay(printout.At):O}");
        await CheckStatisticsAsync("terminal", printout => world.GetDevice(printout.Terminal).Id);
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
    private static int CountReleased(IEnumerable<Printout> printouts) =>
        printouts.Where(printout => !printout.IsRefunded).Sum(printout => printout.Released);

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
        var ordered = Ledger
            .Orders.Where(order => order.Terminal == terminal && order.Job is not null)
            .ToLookup(order => order.Job);
        var others = jobs.FindAll(job => !ordered.Contains(job.Text("id")));
        var badges = Ledger.Badges.Count(badge => badge.Terminal == terminal);
        Invariant.Holds(
            PrintsOnce,
            others.Count <= badges,
            $"{badges} badges were asked for, and no order is {string.Join(", ", others)}"
        );
        foreach (var orders in ordered)
        {
            var job = jobs.Find(job => job.Text("id") == orders.Key);
            var isOpen = job?.Flag("isOpen") is true;
            Invariant.Holds(
                "printing: an interrupted job holds its sheets for a day at most",
                !isOpen || !orders.Any(IsAbandoned),
                $"{orders.First()}: {job}"
            );
            if (!isOpen && orders.Any(order => order.IsOpen))
            {
                Invariant.Holds(
                    "printing: an accepted job ends only for a reason",
                    orders.Any(MayBeGivenUp),
                    $"{orders.First()}: {job}"
                );
                Ledger.Orders = Ledger.Orders.ConvertAll(order =>
                    orders.Contains(order) && order.IsOpen ? order with { State = "given up" } : order
                );
            }
            else
            {
                Invariant.Holds(
                    orders.Any(order => order.State is "cancelled")
                        ? OneWish
                        : "withdrawals: a job that has ended stays ended",
                    isOpen == orders.Any(order => order.IsOpen),
                    $"{orders.Last()}: {job}"
                );
            }
        }

        _facts[$"open jobs at {terminal}"] = string.Join(
            ", ",
            Ledger.Orders.Where(order => order.Terminal == terminal && order.IsWaiting).Select(order => order.Upload)
        );
    }

    /// <summary>A job also ends with one of its files. A terminal has a day to say how one ended.</summary>
    private bool MayBeGivenUp(Order order) =>
        order.IsWaiting ? !world.IsLive(Ledger.Get(order.Upload)) : world.Now - order.At > TimeSpan.FromDays(1);

    /// <summary>The hourly clean-up has run since the day that an absent terminal has for its report.</summary>
    private bool IsAbandoned(Order order) =>
        !world.GetDevice(order.Terminal).IsConnected && world.Now - order.TakenAt > TimeSpan.FromHours(26);

    private void CheckMember(JsonNode member, Limits general)
    {
        var account = member.Text("id");
        var person = Identity.Read(member).Person;
        Invariant.Holds("withdrawals: an erased member stays erased", !world.Erased.Contains(account), $"{member}");
        var own = Limits.ReadOwn(member);
        Invariant.Agree(
            "views: the general limit applies to members without their own",
            $"{person}",
            (
                "the settings",
                new Limits(own.MonthlySheets ?? general.MonthlySheets, own.DailySheets ?? general.DailySheets)
            ),
            ("the list", Limits.Read(member))
        );

        var allowances = world.Allowances;
        var printouts = Ledger.Printouts.FindAll(printout =>
            printout.Account == account && allowances.IsThisMonth(printout.At)
        );
        var granted = Ledger
            .Credits.Where(credit => credit.Account == account && allowances.IsThisMonth(credit.At))
            .Sum(credit => credit.Sheets);
        var left = allowances.GetLeft(account);
        var held = left is null ? 0 : allowances.CountHeld(upload => upload.Account == account);
        Invariant.Agree(
            Charges,
            $"{person}: printed, released, granted, held, left",
            ("the paper", (printouts.Sum(printout => printout.Sheets), CountReleased(printouts), granted, held, left)),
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

    private string GetMemberKey(Printout printout)
    {
        if (Ledger.Get(printout.Upload).IsGuest)
        {
            return $"{GuestAccount.Id}";
        }

        return world.Erased.Contains(printout.Account) ? "" : printout.Account;
    }

    private async Task CheckStatisticsAsync(string by, Func<Printout, string> getKey)
    {
        var statistics = await world.Staff.GetJsonAsync($"/api/print/statistics?by={by}&from={world.Setup.FirstDay:O}");
        var shown = statistics
            .Items("rows")
            .Select(row => $"{row["key"]}: {row["prints"]}, {row["sheets"]}, {row["released"]}");
        var printed = Ledger
            .Printouts.GroupBy(getKey)
            .Select(row => $"{row.Key}: {row.Count()}, {row.Sum(printout => printout.Sheets)}, {CountReleased(row)}");
        Invariant.Agree(
            Charges,
            $"prints, sheets and released sheets by {by}",
            (
                "the paper",
                (
                    string.Join(" | ", printed.Order(StringComparer.Ordinal)),
                    Ledger.Printouts.Sum(printout => printout.Sheets)
                )
            ),
            ("the statistics", (string.Join(" | ", shown.Order(StringComparer.Ordinal)), statistics.Number("sheets")))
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
