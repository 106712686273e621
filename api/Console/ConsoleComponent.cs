using Microsoft.AspNetCore.Components;

namespace Actors.Api.StaffConsole;

/// <summary>The base class of all console components. It provides the caller, localization and formatting.</summary>
public abstract class ConsoleComponent : ComponentBase, IHandleEvent, IDisposable
{
    private CancellationTokenSource? _disposal;
    private bool _isDisposed;

    [Inject]
    private protected ConsoleState State { get; set; } = null!;

    [Inject]
    private protected PublicOptions Organisation { get; set; } = null!;

    private protected Caller Caller => State.Caller;

    /// <summary>A token that is cancelled when the component is disposed.</summary>
    protected CancellationToken DisposalToken
    {
        get
        {
            if (_isDisposed)
            {
                return new CancellationToken(canceled: true);
            }

            _disposal ??= new CancellationTokenSource();
            return _disposal.Token;
        }
    }

    public virtual void Dispose()
    {
        _isDisposed = true;
        _disposal?.Cancel();
        GC.SuppressFinalize(this);
    }

    /// <summary>
    /// Handles a UI event. Unlike <see cref="ComponentBase"/>, it does not treat a cancelled or timed-out handler as a
    /// success.
    /// </summary>
    async Task IHandleEvent.HandleEventAsync(EventCallbackWorkItem item, object? arg)
    {
        State.RecordActivity();
        var handling = item.InvokeAsync(arg);
        StateHasChanged();
        await handling;
        StateHasChanged();
    }

    protected virtual string L(string english, string french, string? russian = null) =>
        State.L(english, french, russian);

    protected string FormatNumber(long number) =>
        number.ToString("N0").Replace(",", L(",", "\u202f", "\u202f"), StringComparison.Ordinal);

    protected string FormatDate(DateOnly? day) =>
        day?.ToString(State.Language == "en-US" ? "MMM d, yyyy" : L("d MMM yyyy", "dd/MM/yyyy", "dd.MM.yyyy")) ?? "–";

    /// <summary>Formats the time of day in the organisation's time zone.</summary>
    protected string FormatTime(DateTimeOffset time) =>
        Organisation.Zone.ToLocalTime(time).ToString(State.Language == "en-US" ? "h:mm tt" : "HH:mm");

    /// <summary>Formats a date and time in the organisation's time zone, or returns a dash for null.</summary>
    protected string FormatDateTime(DateTimeOffset? time)
    {
        const char NonBreakingSpace = '\u00a0';
        if (time is not { } value)
        {
            return "–";
        }

        var date = DateOnly.FromDateTime(Organisation.Zone.ToLocalTime(value));
        return $"{FormatDate(date).Replace(' ', NonBreakingSpace)} {FormatTime(value).Replace(' ', NonBreakingSpace)}";
    }
}
