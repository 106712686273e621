using System.Security.Claims;
using Actors.Api.StaffConsole.Accounts;
using Actors.Silo.Telemetry;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Authorization;
using Microsoft.AspNetCore.Components.Server.Circuits;
using Microsoft.JSInterop;

namespace Actors.Api.StaffConsole;

/// <summary>
/// The state of one browser tab of the console (a Blazor circuit): its user, its language, the result message that it
/// shows, and the components that refresh periodically.
/// </summary>
public sealed partial class ConsoleState(
    AuthenticationStateProvider authentication,
    NavigationManager navigation,
    IJSRuntime browser,
    SessionService sessions,
    AuditTrail audit,
    ConsoleRoutes pages,
    SecretMasker masker,
    OrganisationProvider organisations,
    RequestFailures failures,
    TimeProvider time,
    ILogger<ConsoleState> logger
) : CircuitHandler
{
    /// <summary>
    /// The language area of the whole console. A language area is a set of pages for which a translation can be
    /// offered. Each path below the console is one too, such as <c>console/print</c>.
    /// </summary>
    public const string GeneralArea = "console";

    /// <summary>
    /// The language area of the sign-in page, the start page and the menu. Users need them to reach any other page, so
    /// they are offered in every language that some part of the console has.
    /// </summary>
    public const string ShellArea = "console/*";

    /// <summary>The state that the console's script gives a history entry on Back and Forward.</summary>
    private const string ReturnState = "return";

    private const int MinPollSeconds = 2;
    private const int MaxPollSeconds = 30;

    /// <summary>
    /// Determines the pause between refreshes: this factor × the number of open consoles × the duration of a refresh.
    /// For example, 5 × 3 consoles × 0.2 s = 3 s.
    /// </summary>
    private const int WaitToRefreshRatio = 5;

    /// <summary>
    /// The most refreshes per second of all consoles together. Up to 20 consoles refresh every two seconds, and 50
    /// every five. Measured durations alone miss the cost of rendering and of the garbage that it leaves.
    /// </summary>
    private const double MaxRefreshesPerSecond = 10;

    /// <summary>
    /// Each pause is randomly shorter or longer by up to this share. Otherwise, consoles that once waited for the same
    /// query would refresh together from then on, and delay the scans that arrive at that moment.
    /// </summary>
    private const double PollJitter = 0.25;

    /// <summary>How long a load or an action may run before the page says that it is waiting.</summary>
    private static readonly TimeSpan s_slowAfter = TimeSpan.FromSeconds(3);

    private static int s_pollingConsoleCount;

    /// <summary>The timestamps at which the running loads and actions began, oldest first.</summary>
    private readonly List<long> _runningSince = [];
    private long? _pollingSince;
    private ClaimsPrincipal _user = new();
    private bool _isConnected;
    private bool _wasDisconnected;
    private DateTimeOffset _activityRecordedAt;
    private (string Path, TimeZoneInfo Zone)? _timeZoneScope;
    private PageContext? _page;
    private AddressFilters? _filters;
    private ListPositions? _lists;

    /// <summary>
    /// Called when <see cref="Notice"/> or a component's load error changes, so that the layout can render again.
    /// </summary>
    public Action? OnChanged { get; set; }

    /// <summary>The user's language for <see cref="ShellArea"/>, which includes the menu.</summary>
    public Language ShellLanguage { get; set; } = Language.English;

    /// <summary>
    /// The user's language for <see cref="GeneralArea"/>. It differs from <see cref="ShellLanguage"/> if the user's
    /// preferred language is offered only for some pages.
    /// </summary>
    public Language GeneralLanguage { get; set; } = Language.English;

    /// <summary>Whether English pages show month-first dates and 12-hour times.</summary>
    public bool UsesUsFormats { get; set; }

    public string Path => GetPage().Path;

    public AddressFilters Filters => _filters ??= new(new Uri(navigation.Uri), ReplaceQuery);

    public ListPositions Lists => _lists ??= new(StoreListPositions);

    /// <summary>The language area of the current page.</summary>
    public string PageArea => GetPage().Area;

    /// <summary>The language of the current page, including its tables and forms.</summary>
    public Language PageLanguage => GetLanguage(PageArea);

    /// <summary>The time zone of the current page, or null if it uses the organisation's.</summary>
    public TimeZoneInfo? TimeZoneOverride =>
        _timeZoneScope is { } scope && $"{Path}/".StartsWith($"{scope.Path}/", StringComparison.OrdinalIgnoreCase)
            ? scope.Zone
            : null;

    public Caller Caller =>
        organisations.Current.PublicUrl is { } url ? GetPage().Caller with { BaseUrl = url } : GetPage().Caller;

    public string? SessionId => SessionService.GetSessionId(_user);

    public List<LiveComponent> LiveComponents { get; } = [];

    /// <summary>The number of open dialogs. Polling pauses while a dialog is open.</summary>
    public int OpenDialogCount { get; set; }

    /// <summary>The message that reports the result of the last action.</summary>
    public Notice? Notice { get; private set; }

    internal DateTimeOffset Now => time.GetUtcNow();

    internal bool IsIdle => _runningSince.Count == 0;

    internal bool IsSlow => _runningSince is [var oldest, ..] && time.GetElapsedTime(oldest) > s_slowAfter;

    internal bool IsPollSlow => _pollingSince is { } started && time.GetElapsedTime(started) > s_slowAfter;

    public override async Task OnCircuitOpenedAsync(Circuit circuit, CancellationToken cancellationToken)
    {
        // Reload the page if it reconnects with a different session or different scopes. Another user may have signed
        // in on this browser in the meantime, or the user's roles may have changed.
        authentication.AuthenticationStateChanged += state => _ = ReloadIfSessionChangedAsync(state);
        _user = (await authentication.GetAuthenticationStateAsync()).User;

        // The router subscribes later, so the filters are up to date when it renders the next page.
        navigation.LocationChanged += (_, change) =>
        {
            RecordActivity();
            var target = new Uri(change.Location);
            Filters.Follow(target);
            Lists.Follow(target.AbsolutePath, isReturn: change.HistoryEntryState == ReturnState);
        };
    }

    /// <summary>Has the browser delete what other users left in this tab, and loads this user's list positions.</summary>
    public async Task ClaimTabAsync()
    {
        try
        {
            Lists.Load(await browser.InvokeAsync<string?>("staffConsole.claimTab", Caller.Id));
        }
        catch (Exception exception) when (exception is JSException or JSDisconnectedException or TaskCanceledException)
        {
            // The lists open at their start.
        }
    }

    /// <summary>Restarts the session's idle timeout. Called for UI events and navigation, never for polling.</summary>
    public void RecordActivity()
    {
        var now = time.GetUtcNow();
        if ((now - _activityRecordedAt).Duration() >= sessions.ActivityReportInterval && SessionId is { } session)
        {
            _activityRecordedAt = now;
            _ = sessions.RecordActivityAsync(session);
        }
    }

    public override Task OnConnectionUpAsync(Circuit circuit, CancellationToken cancellationToken)
    {
        _isConnected = true;
        if (_wasDisconnected)
        {
            // Polling pauses without a connection, so the figures are old by now.
            _ = RefreshDueAsync();
        }

        return Task.CompletedTask;
    }

    public override Task OnConnectionDownAsync(Circuit circuit, CancellationToken cancellationToken)
    {
        _isConnected = false;
        _wasDisconnected = true;
        return Task.CompletedTask;
    }

    /// <summary>Sets the time zone of the pages at and below a path, such as the pages of one campaign.</summary>
    public void SetTimeZone(string path, TimeZoneInfo zone) => _timeZoneScope = (path, zone);

    /// <summary>Returns the language area of the page at a path.</summary>
    public static string GetArea(string path) =>
        path.TrimEnd('/') is "/console" or SessionService.SignInPath || AccountEndpoints.IsPublicPage(path)
            ? ShellArea
            : path.TrimStart('/').ToLowerInvariant();

    public Language GetLanguage(string area) =>
        ShellLanguage != GeneralLanguage && ShellLanguage.IsOfferedIn(area) ? ShellLanguage : GeneralLanguage;

    /// <summary>Translates a text into the language of the current page.</summary>
    public string L(string english, params object?[] values) => PageLanguage.L(english, values);

    public void ShowNotice(string? text, bool isProblem = false) =>
        ShowNotice(text is null ? null : new Notice(text, isProblem ? NoticeTone.Refusal : NoticeTone.Success));

    public void ShowNotice(Notice? notice)
    {
        Notice = notice;
        OnChanged?.Invoke();
    }

    /// <summary>Reports the result of an action that may have found nothing to do.</summary>
    /// <param name="count">The number of items that the action changed or sent.</param>
    /// <param name="done">Says what was done.</param>
    /// <param name="nothingDone">Says that nothing was done, and why.</param>
    public void ShowCount(long count, string done, string nothingDone) =>
        ShowNotice(count > 0 ? new Notice(done, NoticeTone.Success) : new Notice(nothingDone, NoticeTone.Warning));

    /// <summary>Refreshes the page after a successful action, then shows the success message, if any.</summary>
    public async Task ReportSuccessAsync(string? notice)
    {
        await RefreshAsync();
        if (notice is not null)
        {
            ShowNotice(notice);
        }
    }

    /// <summary>Reloads all live components of the page.</summary>
    public Task RefreshAsync() => ReloadAsync([.. LiveComponents]);

    /// <summary>
    /// Refreshes the page about every two seconds. If refreshes are slow or many consoles are open, the interval grows
    /// up to about thirty seconds, to limit the load.
    /// </summary>
    public async Task PollAsync(CancellationToken cancellationToken)
    {
        Interlocked.Increment(ref s_pollingConsoleCount);
        try
        {
            var lastSeconds = 0d;
            var previousSeconds = 0d;
            while (true)
            {
                // Use the faster of the last two refreshes, so that one outlier, such as a GC pause, does not slow
                // polling.
                var secondsPerConsole = Math.Min(lastSeconds, previousSeconds) * WaitToRefreshRatio;
                var waitSeconds = Math.Max(secondsPerConsole, 1 / MaxRefreshesPerSecond) * s_pollingConsoleCount;
                var jitter = 1 + (PollJitter * ((2 * Random.Shared.NextDouble()) - 1));
                var delay = TimeSpan.FromSeconds(Math.Clamp(waitSeconds, MinPollSeconds, MaxPollSeconds) * jitter);
                await Task.Delay(delay, time, cancellationToken);

                var started = time.GetTimestamp();
                if (_isConnected)
                {
                    _pollingSince = started;
                    await RefreshDueAsync();
                    _pollingSince = null;
                }

                previousSeconds = lastSeconds;
                lastSeconds = time.GetElapsedTime(started).TotalSeconds;
            }
        }
        finally
        {
            Interlocked.Decrement(ref s_pollingConsoleCount);
        }
    }

    /// <summary>Runs a load or an action. Returns null on success, or an error in the user's language.</summary>
    /// <param name="isChange">Whether it changes data. After an outage, its outcome is then unknown.</param>
    public async Task<Notice?> RunAsync(Func<Task> action, bool isChange = false)
    {
        const string Operation = "/console";
        var startedAt = time.GetTimestamp();
        _runningSince.Add(startedAt);
        try
        {
            await action();
            failures.Record(Operation, hasFailed: false);
            return null;
        }
        catch (ProblemException exception)
        {
            await audit.AddDenialAsync(Caller, exception);
            var isFault = exception.Problem.Status >= StatusCodes.Status500InternalServerError;
            return new Notice(
                PageLanguage.Translate(exception.Text),
                isFault ? NoticeTone.Warning : NoticeTone.Refusal
            );
        }
        catch (Exception exception) when (Outages.IsOutage(exception) || exception is OperationCanceledException)
        {
            failures.Record(Operation, hasFailed: exception is not OperationCanceledException);
            return new Notice(DescribeOutage(exception, isChange), NoticeTone.Warning);
        }
        catch (Exception exception)
        {
            failures.Record(Operation, hasFailed: true);
            var reference = TokenSecret.CreateId();
            LogFailure(exception, Caller.MethodAndPath, reference);
            if (Failures.IsOutOfMemory(exception))
            {
                return new Notice(PageLanguage.Translate(Problem.OutOfMemoryText), NoticeTone.Warning);
            }

            var text = L(
                "Something went wrong. The server’s log has the cause, under the reference {reference}.",
                reference
            );
            return new Notice(text, NoticeTone.Warning);
        }
        finally
        {
            _runningSince.Remove(startedAt);
        }
    }

    /// <summary>Runs a load whose error the component shows itself. Returns null on success.</summary>
    public async Task<string?> RunAndGetErrorAsync(Func<Task> load) => (await RunAsync(load))?.Text;

    /// <summary>Runs a load or an action, and shows its error as the notice. Returns whether it succeeded.</summary>
    /// <inheritdoc cref="RunAsync" path="/param"/>
    public async Task<bool> RunAndShowErrorAsync(Func<Task> action, bool isChange = false)
    {
        var problem = await RunAsync(action, isChange);
        if (problem is not null)
        {
            ShowNotice(problem);
        }

        return problem is null;
    }

    private static Task ReloadAsync(List<LiveComponent> components) =>
        Task.WhenAll(components.Select(component => PageVisit.RefreshAsync(component.RefreshAsync)));

    private Task RefreshDueAsync() =>
        ReloadAsync(LiveComponents.FindAll(live => OpenDialogCount == 0 || live.RefreshesBehindDialogs));

    private string DescribeOutage(Exception exception, bool isChange) =>
        (exception, isChange) switch
        {
            (DatabaseDamagedException, _) => L(
                "The database is damaged. Tell your administrator, who will find the remedy on the status page."
            ),
            (_, true) => L(
                "Actors is out of service, and could not confirm whether this was done. Check before you repeat it."
            ),
            _ => L("Actors is out of service. Try again in a moment. If this lasts, tell your administrator."),
        };

    /// <summary>Every text and number of a render needs these values, so they are computed once per page.</summary>
    private PageContext GetPage()
    {
        var address = navigation.Uri;
        if (_page is { } known && known.Address == address && ReferenceEquals(known.User, _user))
        {
            return known;
        }

        var path = new Uri(address).AbsolutePath;
        var caller = Caller.From(_user) with
        {
            Address = _user.FindFirstValue(SessionService.AddressClaim) ?? "",
            BaseUrl = _user.FindFirstValue(SessionService.BaseUrlClaim) ?? "",
            MethodAndPath = masker.MaskSecrets(path),
            IsConsole = true,
            PageRoute = pages.FindTemplate(path),
            Visit = new PageVisit(),
        };
        _page = new PageContext(address, _user, path, GetArea(path), caller);
        return _page;
    }

    /// <summary>It does not navigate, because that would bring back a user who has just followed a link.</summary>
    private void ReplaceQuery(string path, string query) =>
        _ = browser.InvokeVoidAsync("staffConsole.replaceQuery", path, query).AsTask();

    private void StoreListPositions(string positions) =>
        _ = browser.InvokeVoidAsync("staffConsole.saveListPositions", Caller.Id, positions).AsTask();

    private async Task ReloadIfSessionChangedAsync(Task<AuthenticationState> state)
    {
        if (SessionCredential.Find((await state).User) != SessionCredential.Find(_user))
        {
            _user = new();
            navigation.Refresh(forceReload: true);
        }
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "The console failed at {Page}, reference {Reference}")]
    private partial void LogFailure(Exception exception, string page, string reference);

    private sealed record PageContext(string Address, ClaimsPrincipal User, string Path, string Area, Caller Caller);
}
