namespace Actors.Api.StaffConsole;

/// <summary>
/// A component that reloads its data periodically. If a load fails, the layout shows the error and the component keeps
/// its previous data.
/// </summary>
public abstract class LiveComponent : ConsoleComponent
{
    private Task _loading = Task.CompletedTask;

    /// <summary>Why the last load failed, or null.</summary>
    public Notice? LoadProblem { get; private set; }

    /// <summary>When the last successful load ended, or null.</summary>
    public DateTimeOffset? LoadedAt { get; private set; }

    /// <summary>Whether the component is too urgent to pause while a dialog is open.</summary>
    public virtual bool RefreshesBehindDialogs => false;

    public override void Dispose()
    {
        State.LiveComponents.Remove(this);
        SetLoadProblem(problem: null);
        base.Dispose();
        GC.SuppressFinalize(this);
    }

    /// <summary>Reloads the data. Loads run sequentially, so an older result never replaces a newer one.</summary>
    public virtual Task RefreshAsync() => _loading = LoadAfterAsync(_loading);

    protected sealed override Task OnInitializedAsync()
    {
        State.LiveComponents.Add(this);
        return RefreshAsync();
    }

    /// <summary>
    /// Loads the component's data. It is called on initialization, every few seconds and after each action, so it must
    /// not overwrite what the user has typed into a form.
    /// </summary>
    protected abstract Task LoadAsync();

    protected void SetLoadProblem(Notice? problem)
    {
        if (problem is null)
        {
            LoadedAt = State.Now;
        }

        if (problem?.Text != LoadProblem?.Text)
        {
            LoadProblem = problem;
            State.OnChanged?.Invoke();
        }
    }

    private async Task LoadAfterAsync(Task previous)
    {
        await previous;
        SetLoadProblem(await State.RunAsync(LoadAsync));
        StateHasChanged();
    }
}
