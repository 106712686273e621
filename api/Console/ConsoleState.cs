using System.Security.Claims;
using Actors.Silo.Telemetry;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Authorization;
using Microsoft.AspNetCore.Components.Server.Circuits;

namespace Actors.Api.StaffConsole;

/// <summary>One open console: who uses it, in which language, its messages, and the components that keep themselves up to date.</summary>
internal sealed partial class ConsoleState(
    AuthenticationStateProvider authentication,
    NavigationManager navigation,
    SessionService sessions,
    TimeProvider time,
    ILogger<ConsoleState> log
) : CircuitHandler
{
    private static int s_polling;
    private ClaimsPrincipal _user = new();
    private bool _isConnected;
    private DateTimeOffset _activityRecordedAt;

    /// <summary>Renders the messages anew.</summary>
    public Action? Changed { get; set; }

    /// <summary>fr, ru, en, or en-US for those who write the month first.</summary>
    public string Language { get; set; } = "fr";

    public string Path => new Uri(navigation.Uri).AbsolutePath;

    public bool IsAtPrinting => Path.StartsWith("/console/print/", StringComparison.OrdinalIgnoreCase);

    /// <summary>Only the start page and those of printing have Russian; the others are then in English, their tables and forms included.</summary>
    public string PageLanguage =>
        Language == "ru" && !IsAtPrinting && Path.TrimEnd('/') != "/console" ? "en" : Language;

    public Caller Caller =>
        Caller.Of(_user) with
        {
            Address = _user.FindFirstValue(SessionService.AddressClaim) ?? "",
            Site = _user.FindFirstValue(SessionService.SiteClaim) ?? "",
            Via = Masking.Keys(Path),
            IsAtConsole = true,
        };

    public List<LiveComponent> Live { get; } = [];

    /// <summary>While a dialog is open, the rows behind it stay as they are.</summary>
    public int OpenDialogs { get; set; }

    /// <summary>What came of the last action.</summary>
    public (string Text, bool IsProblem)? Notice { get; private set; }

    public static string TextIn(string language, string english, string french, string? russian) =>
        language switch
        {
            "fr" => french,
            "ru" => russian ?? english,
            _ => english,
        };

    public override async Task OnCircuitOpenedAsync(Circuit circuit, CancellationToken cancellationToken)
    {
        // a page that reconnects does so with the cookie that its browser has by then, which may be somebody else's
        authentication.AuthenticationStateChanged += state => _ = EndIfAnotherAsync(state);
        _user = (await authentication.GetAuthenticationStateAsync()).User;
        navigation.LocationChanged += (_, _) => RecordActivity();
    }

    /// <summary>Restarts the session's idle timeout. Called for UI events and navigation, never for polling.</summary>
    public void RecordActivity()
    {
        var now = time.GetUtcNow();
        if (now - _activityRecordedAt >= sessions.ActivityInterval && SessionService.IdOf(_user) is { } session)
        {
            _activityRecordedAt = now;
            _ = sessions.RecordActivityAsync(session);
        }
    }

    public override Task OnConnectionUpAsync(Circuit circuit, CancellationToken cancellationToken) =>
        Task.FromResult(_isConnected = true);

    public override Task OnConnectionDownAsync(Circuit circuit, CancellationToken cancellationToken) =>
        Task.FromResult(_isConnected = false);

    public string L(string english, string french, string? russian = null) =>
        TextIn(PageLanguage, english, french, russian);

    /// <summary>The lang attribute of a text that falls back to English for lack of Russian, or null.</summary>
    public string? FallbackOf(string? russian) => Language == "ru" && russian is null ? "en" : null;

    public void Notify(string? text, bool isProblem = false)
    {
        Notice = text is null ? null : (text, isProblem);
        Changed?.Invoke();
    }

    /// <summary>Shows what an action changed, then its notice, if it has one.</summary>
    public async Task SucceedAsync(string? notice)
    {
        await RefreshAsync();
        if (notice is not null)
        {
            Notify(notice);
        }
    }

    /// <summary>Loads everything on the page again.</summary>
    public Task RefreshAsync() => Task.WhenAll(Live.ToList().Select(component => component.RefreshAsync()));

    /// <summary>Refreshes every two seconds, or as seldom as every thirty, so that all consoles together load for a fifth of the time at most.</summary>
    public async Task PollAsync(CancellationToken cancellationToken)
    {
        Interlocked.Increment(ref s_polling);
        try
        {
            // the quicker of two refreshes counts: one alone may have met a pause of the process
            for (var (last, previous) = (0d, 0d); ; )
            {
                await Task.Delay(
                    TimeSpan.FromSeconds(Math.Clamp(Math.Min(last, previous) * 5 * s_polling, 2, 30)),
                    time,
                    cancellationToken
                );
                var began = time.GetTimestamp();
                await (_isConnected && OpenDialogs == 0 ? RefreshAsync() : Task.CompletedTask);
                (last, previous) = (time.GetElapsedTime(began).TotalSeconds, last);
            }
        }
        finally
        {
            Interlocked.Decrement(ref s_polling);
        }
    }

    /// <summary>Null if the action succeeded, else what happened and what to do, in the user's language.</summary>
    public async Task<string?> TryAsync(Func<Task> action)
    {
        try
        {
            await action();
            return null;
        }
        catch (ProblemException refused)
        {
            return L(
                refused.Message,
                refused.French
                    ?? (refused.Problem.French ?? FrenchOf(refused.Problem.Status))
                        + (refused.Detail is null ? "" : $" ({refused.Detail})"),
                refused.Russian ?? refused.Problem.Russian
            );
        }
        catch (Exception failure) when (Outages.Include(failure) || failure is OperationCanceledException)
        {
            return L(
                "The service does not answer at the moment. Try again shortly.",
                FrenchOf(StatusCodes.Status503ServiceUnavailable),
                "Сервис сейчас не отвечает. Попробуйте чуть позже."
            );
        }
        catch (Exception failure)
        {
            var reference = TokenSecret.CreateId();
            LogFailure(failure, Caller.Via, reference);
            return L(
                $"Something went wrong. If it happens again, give your administrator the reference {reference}.",
                $"Une erreur est survenue. Si elle se répète, donnez la référence {reference} à votre administrateur.",
                $"Произошла ошибка. Если она повторится, сообщите администратору код {reference}."
            );
        }
    }

    private static string FrenchOf(int status) =>
        status switch
        {
            401 or 403 => "Vous n’avez pas ce droit. Demandez-le à votre administrateur.",
            404 or 410 => "Cet élément n’existe pas ou plus. Revenez à la liste.",
            409 or 412 => "Ce n’est pas possible dans l’état actuel. Vérifiez, puis réessayez.",
            413 => "C’est trop volumineux. Envoyez-en moins à la fois.",
            429 or >= 500 => "Le service ne répond pas pour le moment. Réessayez dans un instant.",
            _ => "Une valeur n’est pas acceptée. Corrigez-la, puis réessayez.",
        };

    private async Task EndIfAnotherAsync(Task<AuthenticationState> state)
    {
        if (SessionService.IdOf((await state).User) != SessionService.IdOf(_user))
        {
            _user = new();
            navigation.Refresh(forceReload: true);
        }
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "The console failed at {Page}, reference {Reference}")]
    private partial void LogFailure(Exception failure, string page, string reference);
}
