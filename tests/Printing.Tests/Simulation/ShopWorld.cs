using Actors.Api.Printing;
using Actors.ApiKit.Simulation;

namespace Actors.Printing.Tests.Simulation;

/// <summary>A member's printer in the print dialog.</summary>
/// <param name="Page">The path that lists its jobs.</param>
internal sealed record OwnPrinter(string Account, string Page, string Address, bool IsRevoked = false);

/// <summary>Three members, two guests, a help desk and two terminals.</summary>
internal sealed class ShopWorld : World
{
    public const int MaxSheets = 10;
    private const int FirstHour = 15;

    private const int StorageHours = 30;

    private Ledger _backup = new();
    private List<OwnPrinter> _printersOfBackup = [];
    private DateTimeOffset _settledAt;

    public ShopWorld(CopyShop setup)
        : base(At(setup.FirstDay, FirstHour))
    {
        Setup = setup;
        Traffic = new(Clock);
        Allowances = new(this);
        Kiosk = new(this) { IsDuplex = !setup.KioskIsSingleSided };
        Windows = new(this);
        Door = new(this);
    }

    public CopyShop Setup { get; }

    public Ledger Ledger { get; private set; } = new();

    public Allowances Allowances { get; }

    public TerminalTraffic Traffic { get; }

    public KioskDevice Kiosk { get; }

    public WindowsDevice Windows { get; }

    public BadgeDoor Door { get; }

    /// <summary>The members that staff saw after the last step.</summary>
    public List<JsonNode> Members { get; set; } = [];

    /// <summary>The state of guest printing that staff saw after the last step.</summary>
    public JsonNode Guests { get; set; } = new JsonObject();

    /// <summary>The help desk's files after the last step, by name, each with the status of its release.</summary>
    public Dictionary<string, (JsonNode Row, JsonNode Release)> Desk { get; } = [];

    /// <summary>The IDs of the members that were removed or erased.</summary>
    public HashSet<string> Erased { get; } = [];

    /// <summary>The uploads that a restore has lost. Their names are not used again.</summary>
    public List<Upload> Lost { get; } = [];

    public List<OwnPrinter> Printers { get; private set; } = [];

    public bool AllowsGuests => Guests["settings"]!.Flag("isEnabled");

    /// <remarks>Limits begin anew at midnight, and files expire.</remarks>
    public override IEnumerable<DateTimeOffset> Boundaries =>
        [At(Today.AddDays(1)), .. Ledger.Uploads.Where(IsLive).Select(upload => upload.ExpiresAt).Order().Take(2)];

    private Device[] Devices => [Kiosk, Windows];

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

    public Device GetDevice(Terminal terminal) => terminal is Terminal.Kiosk ? Kiosk : Windows;

    public bool IsLive(Upload upload) => !upload.IsDeleted && upload.ExpiresAt > Now;

    /// <summary>Returns the newest upload of a document, which may be gone.</summary>
    public Upload? FindUpload(Document document) => Ledger.Uploads.FindLast(upload => upload.Document == document);

    public bool HasFile(Document document) => FindUpload(document) is { } upload && IsLive(upload);

    /// <summary>Returns the help desk's path for a document.</summary>
    public string GetDeskPath(Document document) =>
        $"/api/print/desk/files/{Desk[FindUpload(document)!.Name].Row["id"]}";

    public JsonNode? FindMember(Person person) => Members.Find(member => Identity.Read(member).Person == person);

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
        _backup.Orders.Exists(order => order.IsOpen && order.Terminal == terminal);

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

    /// <summary>Returns when a visitor leaves: after 30 minutes, or after 10 in front of an offline terminal.</summary>
    public DateTimeOffset GetDeparture(Order order)
    {
        var outageStart = new[] { order.At, Ledger.SeenAt.GetValueOrDefault(order.Terminal) }.Max();
        var afterOutage = GetDevice(order.Terminal).IsConnected ? DateTimeOffset.MaxValue : outageStart.AddMinutes(10);
        return new[] { order.At.AddMinutes(30), afterOutage }.Min();
    }

    /// <summary>Gives up the orders that had not begun when their visitors left.</summary>
    public void CancelAbandonedOrders() => Ledger.Cancel(order => order.HasNotBegun && GetDeparture(order) < Now);

    public override async Task SettleAsync()
    {
        // No step runs at the moment of a departure, when either outcome would be right.
        while (Ledger.Orders.Exists(order => order.HasNotBegun && (GetDeparture(order) - Now).Duration() < Margin))
        {
            await Clock.AdvanceAsync(Margin);
        }

        CancelAbandonedOrders();
        var hasJumped = Now - _settledAt > TimeSpan.FromMinutes(1);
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

        // To the API, a jump of the clock is a time in which the terminal answered no ping.
        if (hasJumped)
        {
            await Windows.DisconnectAsync();
        }

        await OnRestartedAsync();
        await CatchUpAsync();
        Array.ForEach(Devices, device => device.RecordPresence());
        _settledAt = Now;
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
        Kiosk.Jobs.Clear();
        Kiosk.Acknowledged.Clear();
        Kiosk.Claim = null;
        Windows.Claim = null;
        Ledger
            .Orders.FindAll(order => order.IsOpen && !order.IsWaiting)
            .ForEach(order => Ledger.SetState(order.Job!, "unknown"));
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
        var store = services.Last(service => service.ServiceType == typeof(IFileStore));
        services.AddSingleton<IFileStore>(provider => new ClockedFileStore(
            (IFileStore)store.ImplementationFactory!(provider),
            Clock
        ));

        // It would take an upload in progress for months old, because the file system keeps real time.
        services.Remove(
            services.Single(service => !service.IsKeyedService && service.ImplementationType == typeof(SpoolCleanUp))
        );
    }

    protected override async Task PopulateAsync()
    {
        foreach (var person in (Person[])[Person.Ada, Person.Bob])
        {
            Members.Add((await Staff.PostAsync("/api/print/members", Identity.Of(person))).Required().Json);
        }

        (await Staff.PutAsync("/api/print/member-limit", Limits.Of(Setup.GeneralLimit))).Required();
        await new SetGuestPrinting(GuestPolicy.Usual).RunAsync(this);
        Guests = await Staff.GetJsonAsync("/api/print/guests");
        foreach (
            var document in (Document[])[Document.AdasLetter, Document.AdasThesis, Document.BobsForm, Document.GussMap]
        )
        {
            await new Send(document, Route.Form, Choice.Plain).RunAsync(this);
        }

        await Kiosk.AddAsync();
        await Windows.AddAsync();
        await Door.AddAsync();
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
