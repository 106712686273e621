using Actors.Api.Notifications;
using Actors.ApiKit.Simulation;

namespace Actors.Notifications.Tests.Simulation;

/// <summary>A portal with two users, four browsers, two topics, a group, and a clerk who writes to them.</summary>
internal sealed class TownWorld : World
{
    public const string Group = "readers";

    /// <summary>Time stops short of the 30 days after which the product forgets deliveries and news.</summary>
    private const int MaxDays = 20;

    private readonly Town _setup;
    private readonly PushInvariants _pushes;
    private readonly List<Action<Ledger>> _erasuresSinceBackup = [];
    private Ledger? _backup;
    private int _lastNumber;

    public TownWorld(Town setup)
        : base(At(setup.FirstDay, hour: 20.25))
    {
        _setup = setup;
        _pushes = new(this);
        PushService = new(Clock);
    }

    public SimulatedPushService PushService { get; }

    public Ledger Ledger { get; private set; } = new();

    /// <summary>The series, oldest first.</summary>
    public List<Series> Series { get; } = [];

    /// <summary>The IDs in the list that each user saw after the last step, newest first.</summary>
    public Dictionary<Person, List<string>> Inboxes { get; } = [];

    public override bool IsPartnerFailing => PushService.Outage is not null;

    public override IEnumerable<DateTimeOffset> Boundaries =>
        Ledger
            .Messages.Values.SelectMany(message => new[] { message.Due, message.ValidTo ?? message.Due })
            .Concat(_pushes.Boundaries)
            .Where(time => time < At(_setup.FirstDay.AddDays(MaxDays)) || time < Now.AddDays(2));

    public static string GetUserId(Person user) => user is Person.Ada ? "ada-lovelace" : "bob-marley";

    /// <summary>Returns the reference of a notification's message.</summary>
    public static string GetReference(string id) => PushHistory.GetMessageReference(NotificationIds.GetMessageId(id));

    public int NextNumber() => ++_lastNumber;

    public async Task<Client> SignInAsync(Person user) =>
        Public.WithToken(
            (await Get<NotificationService>().CreateUserTokenAsync(Clerk, GetUserId(user), Cancellation)).Token
        );

    public Device? FindDevice(Browser browser) => Ledger.FindDevice(PushService.GetEndpoint(browser));

    public async Task<ListedMessage> ReadMessageAsync(string reference) =>
        (await Get<PushHistoryService>().GetMessageAsync(Clerk, reference, Cancellation)).Message;

    public bool CanAddress(Audience audience) =>
        audience is not (Audience.ToBins or Audience.ToRoads) || FindTopicId(audience) is not null;

    /// <summary>Creates a message with a text that no other has.</summary>
    public Message Draft(Audience to, Senders sender, DateTimeOffset due)
    {
        var number = NextNumber();
        return new(Reference: "", to, sender, $"Notice{number:000}", due)
        {
            Number = number,
            Body = $"Details{number:000}",
            Link = $"https://example.org/{number}",
            TopicId = FindTopicId(to),
            WrittenAt = Now,
        };
    }

    /// <summary>Applies an erasure, which a restore repeats.</summary>
    public void NoteErasure(Action<Ledger> erase)
    {
        erase(Ledger);
        _erasuresSinceBackup.Add(erase);
    }

    public override async Task SettleAsync()
    {
        var since = Now;
        await base.SettleAsync();
        _pushes.Check(since);
    }

    public override Task<Dictionary<string, string>> CheckAsync(Step? step, Outcome outcome) =>
        new ViewInvariants(this).CheckAsync(step);

    public override void OnBackedUp()
    {
        _backup = Ledger.Copy();
        _erasuresSinceBackup.Clear();
    }

    public override void OnRestored()
    {
        var restored = _backup!.Copy();
        restored.KeepWithdrawalsOf(Ledger);
        _erasuresSinceBackup.ForEach(erase => erase(restored));
        Ledger = restored;
        Series.ForEach(series => series.Rule = null);

        // The pushes that waited in the backup end now.
        if (_backup.Pushes.Values.Any(push => !push.IsSent))
        {
            Past.MayCorrect(Now);
        }
    }

    protected override void ConfigureServices(IServiceCollection services)
    {
        services.AddSingleton<IPushSender>(PushService);
        services.GetSettings<PushOptions>().GetRetryJitter = () => 1;
    }

    protected override async Task PopulateAsync()
    {
        Step[] steps =
        [
            new SaveTopic(Topic.Bins),
            new SaveTopic(Topic.Roads),
            new ChooseTopics(Browser.Desktop, Choice.BothTopics),
            new ChooseTopics(Browser.Tablet, Choice.OnlyBins),
            new Subscribe(Person.Ada, Browser.Phone),
            new Subscribe(Person.Ada, Browser.Firefox),
            new Subscribe(Person.Bob, Browser.Tablet),
            new ChangeGroup(GroupChange.Add, Person.Ada),
        ];
        foreach (var step in steps)
        {
            await step.RunAsync(this);
        }

        PushService.Outage = _setup.IsUnreliable ? Outage.Unavailable : null;
    }

    private string? FindTopicId(Audience audience) =>
        audience switch
        {
            Audience.ToBins => Ledger.Topics.GetValueOrDefault(Topic.Bins)?.Id,
            Audience.ToRoads => Ledger.Topics.GetValueOrDefault(Topic.Roads)?.Id,
            _ => null,
        };
}
