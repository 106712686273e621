using Actors.Api.Auth;
using Actors.Api.Problems;

namespace Actors.ApiKit.Simulation;

/// <summary>
/// A new installation with a few people around it. A module's world remembers what they did and were told, and checks
/// the invariants. It is no second implementation: it compares views with each other, and before with after.
/// </summary>
internal abstract class World : IAsyncDisposable
{
    /// <summary>Far enough from a boundary for a few steps, and for a reminder that fires once a minute.</summary>
    public static readonly TimeSpan Margin = TimeSpan.FromMinutes(2);

    private readonly HttpClient _http = new(new SocketsHttpHandler { AllowAutoRedirect = false, UseCookies = false });
    private readonly Queue<Action> _expectations = [];
    private Func<Task>? _requestOfStep;
    private int _visitors;

    /// <param name="start">A fixed time, so that a history gives the same result on any day.</param>
    protected World(DateTimeOffset start)
    {
        Clock = new(start);
        Mail = new(Clock);
        Past = new(this);
        Public = new(this, _http, []);
        Staff = Public.WithToken(ApiFactory.AdminToken);
    }

    public static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>The time zone of the installation and of its people.</summary>
    public static TimeZoneInfo Zone { get; } = TimeZones.Find("Europe/Paris");

    public HostClock Clock { get; }

    /// <summary>What <see cref="CheckSeparately"/> has found.</summary>
    public Queue<ViolationException> Violations { get; } = new();

    public Decisions Decisions { get; } = new();

    public PastTotals Past { get; }

    public DateOnly Today => DateOnly.FromDateTime(TimeZoneInfo.ConvertTime(Now, Zone).DateTime);

    public DateTimeOffset Now => Clock.GetUtcNow();

    /// <summary>When the current or last step began.</summary>
    public DateTimeOffset StepBeganAt { get; private set; }

    public Mailboxes Mail { get; }

    public Installation Installation { get; private set; } = null!;

    /// <summary>Sends requests without credentials.</summary>
    public Client Public { get; }

    /// <summary>Sends requests as the administrator.</summary>
    public Client Staff { get; }

    /// <summary>The administrator in the console.</summary>
    public Caller Clerk =>
        new("clerk", "Clerk", [Scopes.Admin], BaseUrl: Installation.BaseAddress.GetLeftPart(UriPartial.Authority))
        {
            IsConsole = true,
        };

    /// <summary>Receives a line for each step, request and email of a replay.</summary>
    public Action<string>? Trace { get; set; }

    /// <summary>Sends the request that <see cref="Repeat"/> would repeat. Null if there is none.</summary>
    public Func<Task>? LastRequest { get; private set; }

    /// <summary>The times at which something is due or changes its meaning. They may be unordered, or past.</summary>
    public abstract IEnumerable<DateTimeOffset> Boundaries { get; }

    /// <summary>
    /// The days of what is scheduled or under way, such as a print. Its facts are still to come, and may be late.
    /// </summary>
    public virtual IEnumerable<DateOnly> UnfinishedDays => [];

    /// <summary>The measures that count nothing that happened, and that <see cref="Past"/> therefore ignores.</summary>
    public virtual IEnumerable<string> BookkeepingMeasures => [];

    /// <summary>Whether a step has broken one of the module's partners, which excuses 5xx and logged errors.</summary>
    public virtual bool IsPartnerFailing => false;

    /// <summary>Returns the instant at which the clocks of <see cref="Zone"/> show an hour of a day.</summary>
    public static DateTimeOffset At(DateOnly day, double hour = 0)
    {
        var local = day.ToDateTime(TimeOnly.MinValue).AddHours(hour);
        return new(local, Zone.GetUtcOffset(local));
    }

    /// <summary>Returns the day of a time in the zone that the organisation has now, which a step can change.</summary>
    public DateOnly GetDay(DateTimeOffset time) =>
        DateOnly.FromDateTime(TimeZoneInfo.ConvertTime(time, Get<PublicOptions>().Zone).DateTime);

    /// <summary>Returns the boundaries that lie ahead, in order.</summary>
    public IEnumerable<DateTimeOffset> GetNextBoundaries() => Boundaries.Where(time => time > Now).Distinct().Order();

    /// <summary>Returns a client without credentials, on a network that has used up none of the rate limits.</summary>
    public Client NewVisitor()
    {
        _visitors++;
        return Public.With(ApiServer.ClientAddressHeader, $"11.{_visitors / 250}.{_visitors % 250}.1");
    }

    /// <summary>Resolves a service of the running host. Do not keep it, because a restart replaces it.</summary>
    public T Get<T>()
        where T : notnull => Installation.Services.GetRequiredService<T>();

    public async Task StartAsync()
    {
        Installation = new(
            Clock,
            ["--Public:Language=en", "--Limits:Exports=1000", .. Mail.Settings, .. await StartPartnersAsync()]
        );
        await Installation.StartAsync(ConfigureServices);
        StepBeganAt = Now;
        await PopulateAsync();
        await SettleAsync();
    }

    /// <summary>Runs a step, and waits for all that follows from it.</summary>
    public async Task<Outcome> RunAsync(Step step)
    {
        _requestOfStep = null;
        StepBeganAt = Now;
        var outcome = await step.RunAsync(this);
        if (step is not (Deactivate or Restart))
        {
            LastRequest =
                outcome is Outcome.Done && StepAttribute.Of(step.GetType()).IsIdempotent ? _requestOfStep : null;
        }

        await SettleAsync();
        return outcome;
    }

    /// <summary>Runs a step's own check later, when the host has settled and the views have been read.</summary>
    public void Expect(Action check) => _expectations.Enqueue(check);

    /// <summary>
    /// Runs a check whose failure does not confuse the world. If it is a known failure, the history continues, so that
    /// a common fault hides no others.
    /// </summary>
    public void CheckSeparately(Action check)
    {
        try
        {
            check();
        }
        catch (ViolationException violation)
        {
            Violations.Enqueue(violation);
        }
    }

    public void CheckExpectations()
    {
        while (_expectations.TryDequeue(out var check))
        {
            check();
        }
    }

    /// <summary>Erases the records that a search for a person finds.</summary>
    /// <param name="kinds">The kinds of record to erase. Without any, all are erased.</param>
    public async Task<Outcome> EraseAsync(string term, params string[] kinds)
    {
        var found = (await Staff.PostAsync("/api/privacy/search", new { term })).Required().Json;
        var records = found
            .Items("groups")
            .Where(group => kinds.Length == 0 || kinds.Contains(group.Text("kind")))
            .SelectMany(group =>
                group.Items("records").Select(record => new { kind = group.Text("kind"), id = record.Text("id") })
            )
            .ToList();
        return records.Count == 0
            ? Outcome.Refused
            : (await Staff.PostAsync("/api/privacy/erasures", new { records })).Required().Outcome;
    }

    /// <summary>
    /// Offers a request to <see cref="Repeat"/>. A client and <see cref="UseConsoleAsync"/> do so already.
    /// </summary>
    public void RememberRequest(Func<Task>? send) => _requestOfStep = send;

    /// <summary>
    /// Calls a service of the console, for an action that has no route. A repeat calls the function again.
    /// </summary>
    public async Task<Outcome> UseConsoleAsync<TService>(Func<TService, Task> call)
        where TService : notnull
    {
        RememberRequest(() => UseConsoleAsync(call));
        await using var scope = Installation.Services.CreateAsyncScope();
        try
        {
            await call(scope.ServiceProvider.GetRequiredService<TService>());
            return Outcome.Done;
        }
        catch (ProblemException refusal) when (ProblemServices.GetStatusCode(refusal) < 500)
        {
            Trace?.Invoke($"    refused: {refusal.Message}");
            return Outcome.Refused;
        }
        catch (ProblemException) when (IsPartnerFailing)
        {
            return Outcome.Failed;
        }
    }

    /// <summary>Moves the clock, stopping at each boundary on the way, so that work is done when it is due.</summary>
    public async Task PassTimeAsync(DateTimeOffset until)
    {
        while (Now < until)
        {
            Clock.JumpTo(GetNextBoundaries().Append(until).Min().AddMilliseconds(1));
            await SettleAsync();
        }
    }

    /// <summary>Waits until nothing is due. A world with connected devices also waits for those.</summary>
    public virtual Task SettleAsync() => Clock.SettleAsync();

    /// <summary>
    /// Reads the product's views, and checks the module's invariants. It changes nothing in the product.
    /// </summary>
    /// <param name="step">The step that has just run, or null at the start.</param>
    /// <returns>
    /// What a step without effect must leave as it is. A key names a fact with the world's names, and no generated ID.
    /// </returns>
    /// <exception cref="ViolationException">An invariant does not hold.</exception>
    public abstract Task<Dictionary<string, string>> CheckAsync(Step? step, Outcome outcome);

    /// <summary>Disconnects devices before a restart, a restore and the end.</summary>
    public virtual Task OnStoppingAsync() => Task.CompletedTask;

    /// <summary>Reconnects devices after a restart or a restore.</summary>
    public virtual Task OnRestartedAsync() => Task.CompletedTask;

    /// <summary>Notes what the backup contains.</summary>
    public virtual void OnBackedUp() { }

    /// <summary>Forgets what a restore loses by design.</summary>
    public virtual void OnRestored() { }

    public async ValueTask DisposeAsync()
    {
        await OnStoppingAsync();
        _http.Dispose();
        if (Installation is not null)
        {
            await Installation.DisposeAsync();
        }

        await StopPartnersAsync();
        Mail.Dispose();
    }

    /// <summary>Starts the module's partners, and returns the installation's settings, as on a command line.</summary>
    protected virtual Task<string[]> StartPartnersAsync() => Task.FromResult<string[]>([]);

    protected virtual Task StopPartnersAsync() => Task.CompletedTask;

    /// <summary>Replaces services, at each start of the host.</summary>
    protected virtual void ConfigureServices(IServiceCollection services) { }

    /// <summary>Creates what exists before the first step.</summary>
    protected abstract Task PopulateAsync();
}
