using Microsoft.AspNetCore.Components;

namespace Actors.Api.StaffConsole;

/// <summary>The base of every component of the console: the caller, texts in the user's language, times and numbers as the user writes them.</summary>
public abstract class ConsoleComponent : ComponentBase, IHandleEvent, IDisposable
{
    private CancellationTokenSource? _closed;
    private bool _isDisposed;

    [Inject]
    private protected ConsoleState State { get; set; } = null!;

    [Inject]
    private protected PublicOptions Organisation { get; set; } = null!;

    private protected Caller Caller => State.Caller;

    /// <summary>Cancelled when the component has left the page.</summary>
    protected CancellationToken Closed => _isDisposed ? new(canceled: true) : (_closed ??= new()).Token;

    public virtual void Dispose()
    {
        _isDisposed = true;
        _closed?.Cancel();
        GC.SuppressFinalize(this);
    }

    /// <summary>As the base class does, except that it would let a handler that was cancelled or timed out pass for a success.</summary>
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

    protected string Number(long number) =>
        number.ToString("N0").Replace(",", L(",", "\u202f", "\u202f"), StringComparison.Ordinal);

    protected string Day(DateOnly? day) =>
        day?.ToString(State.Language == "en-US" ? "MMM d, yyyy" : L("d MMM yyyy", "dd/MM/yyyy", "dd.MM.yyyy")) ?? "–";

    /// <summary>The time of day in the organisation's zone.</summary>
    protected string Hour(DateTimeOffset time) =>
        Organisation.Zone.LocalOf(time).ToString(State.Language == "en-US" ? "h:mm tt" : "HH:mm");

    /// <summary>Day and time in the organisation's zone; a dash for none.</summary>
    protected string Time(DateTimeOffset? time) =>
        time is { } known
            ? $"{Day(DateOnly.FromDateTime(Organisation.Zone.LocalOf(known))).Replace(' ', '\u00a0')} {Hour(known).Replace(' ', '\u00a0')}"
            : "–";
}

/// <summary>What surrounds the pages. It stays in the user's language where a page falls back to English.</summary>
public abstract class ShellComponent : ConsoleComponent
{
    protected override string L(string english, string french, string? russian = null) =>
        ConsoleState.TextIn(State.Language, english, french, russian);
}

/// <summary>A page, or a part of one, that shows what changes. Where loading fails, the layout says why and what was loaded before stays.</summary>
public abstract class LiveComponent : ConsoleComponent
{
    private Task _loading = Task.CompletedTask;

    /// <summary>Why the last load failed, or null.</summary>
    internal string? LoadProblem { get; private set; }

    public override void Dispose()
    {
        State.Live.Remove(this);
        Report(problem: null);
        base.Dispose();
        GC.SuppressFinalize(this);
    }

    /// <summary>One load at a time, so that an older answer never replaces a newer one.</summary>
    internal virtual Task RefreshAsync() => _loading = LoadAfterAsync(_loading);

    protected sealed override Task OnInitializedAsync()
    {
        State.Live.Add(this);
        return RefreshAsync();
    }

    /// <summary>Reads what is shown: at first, every few seconds, and after each action. It must not write to the fields of a form.</summary>
    protected abstract Task LoadAsync();

    protected void Report(string? problem)
    {
        if (problem != LoadProblem)
        {
            LoadProblem = problem;
            State.Changed?.Invoke();
        }
    }

    private async Task LoadAfterAsync(Task previous)
    {
        await previous;
        Report(await State.TryAsync(LoadAsync));
        StateHasChanged();
    }
}
