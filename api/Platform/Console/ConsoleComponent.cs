using Microsoft.AspNetCore.Components;

namespace Actors.Api.StaffConsole;

/// <summary>The base class of all console components. It provides the caller, localization and formatting.</summary>
public abstract class ConsoleComponent : ComponentBase, IHandleEvent, IDisposable
{
    private CancellationTokenSource? _disposal;
    private bool _isDisposed;

    [Inject]
    protected ConsoleState State { get; set; } = null!;

    [Inject]
    protected PublicOptions PublicOptions { get; set; } = null!;

    [Inject]
    protected OrganisationProvider Organisations { get; set; } = null!;

    protected OrganisationProfile Organisation => Organisations.Current;

    protected Caller Caller => State.Caller;

    /// <summary>The language of the component's texts, numbers and dates.</summary>
    protected virtual Language Language => State.PageLanguage;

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

    /// <summary>The time zone in which the page shows times: the event's on its pages, else the organisation's.</summary>
    protected TimeZoneInfo PageTimeZone => State.TimeZoneOverride ?? PublicOptions.Zone;

    /// <summary>The current date in the page's time zone.</summary>
    protected DateOnly CurrentDate => DateOnly.FromDateTime(PageTimeZone.ToLocalTime(PageClock.GetUtcNow()));

    [Inject]
    private TimeProvider PageClock { get; set; } = null!;

    private bool IsUsEnglish => State.UsesUsFormats && Language == Language.English;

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

    /// <summary>Translates a text.</summary>
    protected string L(string english, params object?[] values) => Language.L(english, values);

    /// <summary>Translates a <see cref="LocalizableText"/>, such as an error message from a service.</summary>
    protected string L(LocalizableText text) => Language.Translate(text);

    /// <summary>Translates a text with plural forms.</summary>
    protected string N(string singular, string plural, long count, params object?[] values) =>
        Language.N(singular, plural, count, values);

    /// <summary>Translates an English text that has several meanings. The context says which one is meant.</summary>
    protected string P(string context, string english, params object?[] values) => Language.P(context, english, values);

    protected string FormatNumber(long number) => Language.FormatNumber(number);

    /// <summary>Formats a number with at most one decimal place.</summary>
    protected string FormatDecimal(double number) => number.ToString("0.#", Language.Culture);

    /// <summary>Formats a size in megabytes or gigabytes, or returns a dash for null.</summary>
    protected string FormatBytes(long? bytes) =>
        bytes switch
        {
            null => "–",
            >= 1_000_000_000 => L("{size} GB", FormatDecimal(bytes.Value / 1e9)).Replace(' ', '\u00a0'),
            > 0 and < 100_000 => L("{size} MB", FormatDecimal(0.1)).Replace(' ', '\u00a0'),
            _ => L("{size} MB", FormatDecimal(bytes.Value / 1e6)).Replace(' ', '\u00a0'),
        };

    /// <summary>Formats a date, or returns a dash for null.</summary>
    protected string FormatDate(DateOnly? day)
    {
        if (day is not { } value)
        {
            return "–";
        }

        return IsUsEnglish ? value.ToString("MMM d, yyyy", Language.Culture) : Language.FormatDate(value);
    }

    /// <summary>Formats the time of day in the page's time zone.</summary>
    protected string FormatTime(DateTimeOffset time)
    {
        var local = TimeOnly.FromDateTime(PageTimeZone.ToLocalTime(time));
        return IsUsEnglish ? local.ToString("h:mm tt", Language.Culture) : Language.FormatTime(local);
    }

    /// <summary>Formats an exclusive end. For midnight, it is only the date of the day that ends.</summary>
    protected string FormatEnd(DateTimeOffset? end) =>
        end is { } time && PageTimeZone.FindDayEndingAt(time) is { } day ? FormatDate(day) : FormatDateTime(end);

    /// <summary>Formats a date and time in the page's time zone, or returns a dash for null.</summary>
    protected string FormatDateTime(DateTimeOffset? time)
    {
        const char NonBreakingSpace = '\u00a0';
        if (time is not { } value)
        {
            return "–";
        }

        var date = DateOnly.FromDateTime(PageTimeZone.ToLocalTime(value));
        return $"{FormatDate(date).Replace(' ', NonBreakingSpace)} {FormatTime(value).Replace(' ', NonBreakingSpace)}";
    }

    /// <summary>Formats a date for a list, without the year if it is the current one.</summary>
    protected string FormatShortDate(DateOnly day)
    {
        if (day.Year != CurrentDate.Year)
        {
            return FormatDate(day);
        }

        return IsUsEnglish ? day.ToString("MMM d", Language.Culture) : Language.FormatShortDay(day);
    }

    /// <summary>
    /// Formats a point in time for a list, without today's date or the current year. Returns a dash for null.
    /// </summary>
    protected string FormatShortDateTime(DateTimeOffset? time)
    {
        if (time is not { } value)
        {
            return "–";
        }

        var day = DateOnly.FromDateTime(PageTimeZone.ToLocalTime(value));
        if (day == CurrentDate)
        {
            return FormatTime(value);
        }

        return $"{FormatShortDate(day).Replace(' ', '\u00a0')} {FormatTime(value).Replace(' ', '\u00a0')}";
    }
}
