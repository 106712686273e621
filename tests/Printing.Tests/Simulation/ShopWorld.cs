using Actors.ApiKit.Simulation;

namespace Actors.Printing.Tests.Simulation;

/// <summary>A member's printer in the print dialog.</summary>
/// <param name="Page">The path that lists its jobs.</param>
internal sealed record OwnPrinter(string Account, string Page, string Address, bool IsRevoked = false);

/// <summary>Three members, two guests, a help desk and three terminals.</summary>
internal sealed class ShopWorld : World
{
    public const int MaxSheets = 10;
    private const int FirstHour = 15;

    private const int StorageHours = 30;

    /// <summary>Each takes five seconds or more, which is enough for a queue of several jobs.</summary>
    private const int MaxRounds = 60;

    private Ledger _backup = new();
    private List<OwnPrinter> _printersOfBackup = [];
    private DateTimeOffset _settledAt;

    public ShopWorld(CopyShop setup)
        : base(At(setup.FirstDay, FirstHour))
    {
        Setup = setup;
        Traffic = new(Clock);
        Allowances = new(this);
        Withdrawals = new(this);
        Browser = new(this, Terminal.Browser);
        Kiosk = new(this, Terminal.Kiosk) { IsDuplex = !setup.KioskIsSingleSided };
        Windows = new(this);
        Door = new(this);
    }

    public CopyShop Setup { get; }

    public Ledger Ledger { get; private set; } = new();

    public Allowances Allowances { get; }

    public Withdrawals Withdrawals { get; }

    public TerminalTraffic Traffic { get; }

    public KioskDevice Kiosk { get; }

    public KioskDevice Browser { get; }

    public WindowsDevice Windows { get; }

    public BadgeDoor Door { get; }

    /// <summary>The members that staff saw after the last step.</summary>
    public List<JsonNode> Members { get; set; } = [];

    /// <summary>The group that staff saw after the last step, or null.</summary>
    public JsonNode? Group { get; set; }

    /// <summary>The state of guest printing that staff saw after the last step.</summary>
    public JsonNode Guests { get; set; } = new JsonObject();

    /// <summary>The help desk's files after the last step, by name, each with the status of its release.</summary>
    public Dictionary<string, (JsonNode Row, JsonNode Release)> Desk { get; } = [];

    /// <summary>The IDs of the members that were removed or erased.</summary>
    public HashSet<string> Erased { get; } = [];

    /// <summary>The uploads that a restore has lost. Their names are not used again.</summary>
    public List<Upload> Lost { get; } = [];

    public List<OwnPrinter> Printers { get; private set; } = [];

    /// <summary>Whether something has happened at a silent terminal, which the API notices only on a timer.</summary>
    public bool WaitsForTimers { get; set; }

    public bool AllowsGuests => Guests["settings"]!.Flag("isEnabled");

    /// <remarks>Limits begin anew at midnight, and files expire.</remarks>
    public override IEnumerable<DateTimeOffset> Boundaries =>
        [
            At(Today.AddDays(1)),
            .. Ledger.Uploads.Where(IsLive).Select(upload => upload.ExpiresAt).Order().Take(2),
            // If the file of a begun job expired in a jump, its terminal could count as stopped or as gone.
            .. Ledger
                .Prints.Where(print => print is { IsOpen: true, BeganAt: not null })
                .Select(print => Ledger.Get(print.Upload).ExpiresAt.AddMinutes(-1)),
        ];

    public Device[] Devices => [Kiosk, Browser, Windows];

    private bool HasJumped => Now - _settledAt > TimeSpan.FromMinutes(1);

    /// <summary>No step runs at the moment of a deadline, when either outcome would be right.</summary>
    private bool MustSkipAhead =>
        WaitsForTimers || Withdrawals.Deadlines.Any(deadline => (deadline - Now).Duration() < Margin);

    public static TimeSpan GetLifetime(Upload upload) => TimeSpan.FromHours(upload.IsGuest ? 24 : StorageHours);

    /// <summary>Returns who sends a document, or null for a guest.</summary>
    public static Person? GetOwner(Document document) =>
        document switch
        {
            Document.AdasLetter or Document.AdasThesis => Person.Ada,
            Document.BobsForm => Person.Bob,
            Document.CleosNote => Person.Cleo,
            _ => null,
        };

    public Device GetDevice(Terminal terminal) => Devices.Single(device => device.Terminal == terminal);

    public bool IsLive(Upload upload) => !upload.IsDeleted && upload.ExpiresAt > Now;

    /// <summary>Returns the newest upload of a document, which may be gone.</summary>
    public Upload? FindUpload(Document document) => Ledger.Uploads.FindLast(upload => upload.Document == document);

    public bool HasFile(Document document) => FindUpload(document) is { } upload && IsLive(upload);

    /// <summary>Returns the help desk's path for a document.</summary>
    public string GetDeskPath(Document document) =>
        $"/api/print/desk/files/{Desk[FindUpload(document)!.Name].Row["id"]}";

    public JsonNode? FindMember(Person person) => Members.Find(member => Identity.Read(member).Person == person);

    /// <summary>Returns whether a person is a member whose last day has not passed.</summary>
    public bool MayPrint(Person person) => FindMember(person) is { } member && !HasEnded(member);

    public bool HasEnded(JsonNode member) => member["lastDay"].Deserialize<DateOnly?>() < Today;

    /// <summary>Returns why the sender of a file may print nothing, in the words of the API, or null.</summary>
    public string? FindRefusal(Upload upload)
    {
        if (upload.IsGuest)
        {
            return AllowsGuests ? null : "guest-printing-off";
        }

        return Members.Exists(member => member.Text("id") == upload.Account && HasEnded(member))
            ? "membership-ended"
            : null;
    }

    public string GetMemberPath(Person person) => $"/api/print/members/by-id/{FindMember(person)!["id"]}";

    /// <summary>Returns the surname and number that a person types.</summary>
    public Identity GetIdentity(Person person) =>
        FindMember(person) is { } member ? Identity.Read(member) : Identity.Of(person);

    public OwnPrinter? FindPrinter(Person person) =>
        Printers.Find(printer => !printer.IsRevoked && printer.Account == FindMember(person)?.Text("id"));

    /// <summary>Returns the phone of a document's sender.</summary>
    public Client GetPhone(Document document) =>
        GetOwner(document) is null ? Public.With("X-Guest-Key", $"{document}".PadRight(32, '-')) : Public;

    public bool HasBackedUpJobsAt(Terminal terminal) =>
        _backup.Prints.Exists(print => print.IsOpen && print.Terminal == terminal);

    /// <summary>Expects a person to be listed with these values, and a member to keep the account.</summary>
    public void ExpectMember(Identity identity, Limits own)
    {
        var account = FindMember(identity.Person)?.Text("id");
        Expect(() =>
        {
            const string invariant = "views: a member is listed as staff entered it";
            var member = FindMember(identity.Person);
            Invariant.Holds(invariant, member is not null, $"{identity} is missing.");
            Invariant.Agree(
                invariant,
                $"{identity.Person}",
                ("staff", (identity, own, account ?? member.Text("id"))),
                ("the list", (Identity.Read(member), Limits.ReadOwn(member), member.Text("id")))
            );
        });
    }

    public override async Task SettleAsync()
    {
        await SettleOnceAsync();

        // The Windows terminal gets its jobs half a minute apart.
        for (var round = 0; Windows.IsOwedAJob; round++)
        {
            Invariant.Holds("printing: the Windows terminal gets each job in its turn", round < MaxRounds, $"{Now:u}");
            await SettleOnceAsync();
        }
    }

    public override Task<Dictionary<string, string>> CheckAsync(Step? step, Outcome outcome) =>
        new ShopInvariants(this).CheckAsync(step);

    public override async Task OnStoppingAsync()
    {
        foreach (var device in Devices)
        {
            await device.DisconnectAsync();
        }
    }

    public override async Task OnRestartedAsync()
    {
        foreach (var device in Devices.Where(device => device is { IsOn: true, IsConnected: false, IsRemoved: false }))
        {
            await device.ConnectAsync();
        }
    }

    public override void OnBackedUp()
    {
        _backup = Ledger with { };
        _printersOfBackup = [.. Printers];
    }

    /// <remarks>
    /// A restore loses what happened after the backup, except for the withdrawals that the guide to backups lists.
    /// </remarks>
    public override void OnRestored()
    {
        var replaced = Ledger;
        Ledger = _backup with { };
        Lost.AddRange(replaced.Uploads.ExceptBy(Ledger.Uploads.Select(upload => upload.Name), upload => upload.Name));
        foreach (var upload in Ledger.Uploads)
        {
            var later = replaced.Get(upload.Name);
            var released = Math.Max(Math.Min(upload.Released, later.Released), Ledger.CountUsedRelease(upload.Name));
            Ledger.Update(upload with { IsDeleted = later.IsDeleted, Released = released });
        }

        Printers = Printers.ConvertAll(printer =>
            printer with
            {
                IsRevoked = !_printersOfBackup.Contains(printer) || printer.IsRevoked,
            }
        );
        foreach (var device in Devices)
        {
            device.Forget();
            device.FallSilent();
        }

        Withdrawals.WithdrawErased();
        WaitsForTimers = Ledger.Prints.Exists(print => print.Stage is Stage.Silent);
        ExpectWithdrawalsToStay(Members, AllowsGuests);
        Door.IsRestored = true;
    }

    protected override Task<string[]> StartPartnersAsync() =>
        Task.FromResult<string[]>([
            $"--Print:STORAGE_TIME={StorageHours}",
            $"--Print:MAX_PAGE_COUNT={MaxSheets}",
            // The invariants try every PIN that has ended, after each step.
            "--Limits:Misses=100000",
            "--Print:PinMisses=100000",
            "--Print:TotalPinMisses=1000000",
        ]);

    protected override void ConfigureServices(IServiceCollection services)
    {
        services.AddSingleton<IOutgoingGrainCallFilter>(Traffic);
        ClockedFileStore.AddTo(services, Clock);
    }

    protected override async Task PopulateAsync()
    {
        foreach (var person in (Person[])[Person.Ada, Person.Bob])
        {
            Members.Add((await Staff.PostAsync("/api/print/members", Identity.Of(person))).Required().Json);
        }

        (await Staff.PutAsync("/api/print/member-limit", Limits.Of(Setup.GeneralLimit))).Required();
        await new SetGuestPrinting(GuestPolicy.Usual).RunAsync(this);
        foreach (
            var document in (Document[])[Document.AdasLetter, Document.AdasThesis, Document.BobsForm, Document.GussMap]
        )
        {
            await new Send(document, Route.Form, Choice.Plain).RunAsync(this);
        }

        foreach (var device in Devices)
        {
            await device.AddAsync();
        }

        await Door.AddAsync();
    }

    private async Task SettleOnceAsync()
    {
        Withdrawals.ApplyStandingReasons();

        // To the API, a jump of the clock may be a time in which a terminal gave no sign of life. Make it one.
        if (HasJumped || MustSkipAhead)
        {
            foreach (var page in Devices.OfType<KioskDevice>().Where(page => page.IsPrinting))
            {
                await page.DisconnectAsync();
            }
        }

        // A job that the Windows terminal gets in the middle of a jump would be stale when it is read.
        if (MustSkipAhead && Windows.IsConnected)
        {
            await Windows.CatchUpAsync();
            await Windows.DisconnectAsync();
        }

        while (MustSkipAhead)
        {
            WaitsForTimers = false;
            await Clock.AdvanceAsync(Margin);
            Withdrawals.ApplyStandingReasons();
        }

        var hasJumped = HasJumped;
        await CatchUpAsync();
        await base.SettleAsync();
        foreach (var device in Devices)
        {
            await device.WaitForRenewalAsync();
        }

        // The dispatcher queues badges in a loop of its own, which the clock cannot see.
        await Poll.UntilAsync(
            async () => (await Get<BadgeJobStore>().ListTerminalsWithPendingAsync(Cancellation)).IsEmpty,
            Cancellation
        );

        // It has answered no ping during the jump.
        if (hasJumped)
        {
            await Windows.DisconnectAsync();
        }

        await OnRestartedAsync();
        await CatchUpAsync();
        Array.ForEach(Devices, device => device.RecordPresence());
        _settledAt = Now;
    }

    private async Task CatchUpAsync()
    {
        await Clock.RunDueWorkAsync();
        foreach (var device in Devices.Where(device => device.IsConnected))
        {
            await device.CatchUpAsync();
        }

        await Clock.RunDueWorkAsync();
    }

    private void ExpectWithdrawalsToStay(List<JsonNode> membersBefore, bool allowedGuests) =>
        Expect(() =>
        {
            const string invariant = "withdrawals: a restore lets nobody print who could not";
            Invariant.Holds(invariant, allowedGuests || !AllowsGuests, "Guests can print.");
            foreach (var member in Members)
            {
                var before = membersBefore.Find(other => other.Text("id") == member.Text("id"));
                Invariant.Holds(invariant, before is not null, $"{member} is back.");
                var wasBlocked = before.Flag("hasOwnLimit") && before.Text("monthlySheets") is "0";
                Invariant.Holds(
                    invariant,
                    !wasBlocked || member.Text("monthlySheets") is "0",
                    $"{member} is not blocked."
                );
            }
        });
}
