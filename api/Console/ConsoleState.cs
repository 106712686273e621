using System.Security.Claims;
using Actors.Silo.Telemetry;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Authorization;
using Microsoft.AspNetCore.Components.Server.Circuits;

namespace Actors.Api.StaffConsole;

/// <summary>
/// The state of one browser tab of the console (a Blazor circuit): its user, its language, the result message that it
/// shows, and the components that refresh periodically.
/// </summary>
internal sealed partial class ConsoleState(
    AuthenticationStateProvider authentication,
    NavigationManager navigation,
    SessionService sessions,
    TimeProvider time,
    ILogger<ConsoleState> logger
) : CircuitHandler
{
    private const int MinPollSeconds = 2;
    private const int MaxPollSeconds = 30;

    /// <summary>
    /// The pause between two refreshes, as a multiple of the time that a refresh takes. With three open consoles and a
    /// refresh of 0.2 s, each pauses for 5 × 3 × 0.2 s = 3 s.
    /// </summary>
    private const int WaitToRefreshRatio = 5;

    private static int s_pollingConsoles;
    private ClaimsPrincipal _user = new();
    private bool _isConnected;
    private DateTimeOffset _activityRecordedAt;

    /// <summary>Invoked when the notice or a load error changes, so that the layout renders again.</summary>
    public Action? Changed { get; set; }

    /// <summary>The user's language: fr, ru, en, or en-US for month-first dates.</summary>
    public string Language { get; set; } = "fr";

    public string Path => new Uri(navigation.Uri).AbsolutePath;

    public bool IsPrintingPage => Path.StartsWith("/console/print/", StringComparison.OrdinalIgnoreCase);

    /// <summary>
    /// The language of the current page. Only the start page and the printing pages are translated into Russian. The
    /// others fall back to English, including their tables and forms.
    /// </summary>
    public string PageLanguage =>
        Language == "ru" && !IsPrintingPage && Path.TrimEnd('/') != "/console" ? "en" : Language;

    public Caller Caller =>
        Caller.From(_user) with
        {
            Address = _user.FindFirstValue(SessionService.AddressClaim) ?? "",
            BaseUrl = _user.FindFirstValue(SessionService.BaseUrlClaim) ?? "",
            MethodAndPath = Masking.MaskSecrets(Path),
            IsConsole = true,
        };

    public List<LiveComponent> LiveComponents { get; } = [];

    /// <summary>The number of open dialogs. Polling pauses while a dialog is open.</summary>
    public int OpenDialogs { get; set; }

    /// <summary>The message that reports the result of the last action.</summary>
    public (string Text, bool IsProblem)? Notice { get; private set; }

    public static string SelectText(string language, string english, string french, string? russian) =>
        language switch
        {
            "fr" => french,
            "ru" => russian ?? english,
            _ => english,
        };

    public override async Task OnCircuitOpenedAsync(Circuit circuit, CancellationToken cancellationToken)
    {
        // Reload the page if it reconnects with a different session. The browser's cookie may belong to another user by
        // then.
        authentication.AuthenticationStateChanged += state => _ = ReloadIfSessionChangedAsync(state);
        _user = (await authentication.GetAuthenticationStateAsync()).User;
        navigation.LocationChanged += (_, _) => RecordActivity();
    }

    /// <summary>Restarts the session's idle timeout. Called for UI events and navigation, never for polling.</summary>
    public void RecordActivity()
    {
        var now = time.GetUtcNow();
        if (now - _activityRecordedAt >= sessions.ActivityInterval && SessionService.GetSessionId(_user) is { } session)
        {
            _activityRecordedAt = now;
            _ = sessions.RecordActivityAsync(session);
        }
    }

    public override Task OnConnectionUpAsync(Circuit circuit, CancellationToken cancellationToken)
    {
        _isConnected = true;
        return Task.CompletedTask;
    }

    public override Task OnConnectionDownAsync(Circuit circuit, CancellationToken cancellationToken)
    {
        _isConnected = false;
        return Task.CompletedTask;
    }

    public string L(string english, string french, string? russian = null) =>
        SelectText(PageLanguage, english, french, russian);

    /// <summary>
    /// Returns the HTML <c>lang</c> attribute for a text. It is <c>en</c> if the user's language is Russian and the
    /// text has no Russian translation, and null otherwise.
    /// </summary>
    public string? GetFallbackLanguage(string? russian) => Language == "ru" && russian is null ? "en" : null;

    public void ShowNotice(string? text, bool isProblem = false)
    {
        Notice = text is null ? null : (text, isProblem);
        Changed?.Invoke();
    }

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
    public Task RefreshAsync() => Task.WhenAll(LiveComponents.ToList().Select(component => component.RefreshAsync()));

    /// <summary>
    /// Refreshes the page every two seconds. If refreshes are slow or many consoles are open, the interval grows to at
    /// most thirty seconds, to limit the load.
    /// </summary>
    public async Task PollAsync(CancellationToken cancellationToken)
    {
        Interlocked.Increment(ref s_pollingConsoles);
        try
        {
            var lastSeconds = 0d;
            var previousSeconds = 0d;
            while (true)
            {
                // Use the faster of the last two refreshes, so that one outlier, such as a GC pause, does not slow
                // polling.
                var waitSeconds = Math.Min(lastSeconds, previousSeconds) * WaitToRefreshRatio * s_pollingConsoles;
                var delay = TimeSpan.FromSeconds(Math.Clamp(waitSeconds, MinPollSeconds, MaxPollSeconds));
                await Task.Delay(delay, time, cancellationToken);

                var started = time.GetTimestamp();
                if (_isConnected && OpenDialogs == 0)
                {
                    await RefreshAsync();
                }

                previousSeconds = lastSeconds;
                lastSeconds = time.GetElapsedTime(started).TotalSeconds;
            }
        }
        finally
        {
            Interlocked.Decrement(ref s_pollingConsoles);
        }
    }

    /// <summary>Runs an action. Returns null on success, or an error message in the user's language.</summary>
    public async Task<string?> TryAsync(Func<Task> action)
    {
        try
        {
            await action();
            return null;
        }
        catch (ProblemException exception)
        {
            var problem = exception.Problem;
            var detailSuffix = exception.Detail is null ? "" : $" ({exception.Detail})";
            var frenchFallback = (problem.French ?? GetFrenchMessage(problem.Status)) + detailSuffix;
            return L(exception.Message, exception.French ?? frenchFallback, exception.Russian ?? problem.Russian);
        }
        catch (Exception exception) when (Outages.IsOutage(exception) || exception is OperationCanceledException)
        {
            return L(
                "The service does not answer at the moment. Try again shortly.",
                GetFrenchMessage(StatusCodes.Status503ServiceUnavailable),
                "Сервис сейчас не отвечает. Попробуйте чуть позже."
            );
        }
        catch (Exception exception)
        {
            var reference = TokenSecret.CreateId();
            LogFailure(exception, Caller.MethodAndPath, reference);
            return L(
                $"Something went wrong. If it happens again, give your administrator the reference {reference}.",
                $"Une erreur est survenue. Si elle se répète, donnez la référence {reference} à votre administrateur.",
                $"Произошла ошибка. Если она повторится, сообщите администратору код {reference}."
            );
        }
    }

    private static string GetFrenchMessage(int status) =>
        status switch
        {
            401 or 403 => "Vous n’avez pas ce droit. Demandez-le à votre administrateur.",
            404 or 410 => "Cet élément n’existe pas ou plus. Revenez à la liste.",
            409 or 412 => "Ce n’est pas possible dans l’état actuel. Vérifiez, puis réessayez.",
            413 => "C’est trop volumineux. Envoyez-en moins à la fois.",
            429 or >= 500 => "Le service ne répond pas pour le moment. Réessayez dans un instant.",
            _ => "Une valeur n’est pas acceptée. Corrigez-la, puis réessayez.",
        };

    private async Task ReloadIfSessionChangedAsync(Task<AuthenticationState> state)
    {
        if (SessionService.GetSessionId((await state).User) != SessionService.GetSessionId(_user))
        {
            _user = new();
            navigation.Refresh(forceReload: true);
        }
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "The console failed at {Page}, reference {Reference}")]
    private partial void LogFailure(Exception exception, string page, string reference);
}
