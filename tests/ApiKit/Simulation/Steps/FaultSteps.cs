namespace Actors.ApiKit.Simulation;

/// <summary>A client that missed the answer sends its request again.</summary>
[Step(StepAttribute.Basics, Weight = 12)]
internal sealed record Repeat : Step
{
    public override bool IsPossible(World world) => world.LastRequest is not null;

    public override async Task<Outcome> RunAsync(World world)
    {
        await world.LastRequest!();
        return Outcome.NoEffect;
    }
}

/// <summary>Orleans deactivates the idle grains.</summary>
[Step(StepAttribute.Basics, Weight = 6)]
internal sealed record Deactivate : Step
{
    public override async Task<Outcome> RunAsync(World world)
    {
        await world.Installation.DeactivateGrainsAsync();
        return Outcome.NoEffect;
    }
}

/// <summary>The process stops and starts.</summary>
[Step("operator", Weight = 4)]
internal sealed record Restart : Step
{
    public override async Task<Outcome> RunAsync(World world)
    {
        await world.OnStoppingAsync();
        await world.Installation.RestartAsync();
        await world.OnRestartedAsync();
        return Outcome.NoEffect;
    }
}

/// <summary>The operator makes the history's backup.</summary>
[Step("operator")]
internal sealed record BackUp : Step
{
    public override bool IsPossible(World world) => !world.Installation.HasBackup;

    public override async Task<Outcome> RunAsync(World world)
    {
        await world.Installation.BackUpAsync();
        world.OnBackedUp();
        return Outcome.NoEffect;
    }
}

/// <summary>The operator replaces the data with the backup.</summary>
[Step("operator", IsIdempotent = false)]
internal sealed record Restore : Step
{
    public override bool IsPossible(World world) => world.Installation.HasBackup;

    public override async Task<Outcome> RunAsync(World world)
    {
        await world.OnStoppingAsync();
        await world.Installation.RestoreAsync();
        world.Decisions.Clear();
        world.OnRestored();
        await world.OnRestartedAsync();
        return Outcome.Done;
    }
}

/// <summary>The mail server fails, so emails wait while the facts that they state can change.</summary>
[Step("mail server", Weight = 25)]
internal sealed record StopMailServer : Step
{
    public override bool IsPossible(World world) => !world.Mail.IsDown;

    public override Task<Outcome> RunAsync(World world)
    {
        world.Mail.IsDown = true;
        return Task.FromResult(Outcome.Done);
    }
}

/// <summary>The mail server returns, and the operator resumes sending.</summary>
[Step("mail server", Weight = 45)]
internal sealed record StartMailServer : Step
{
    public override bool IsPossible(World world) => world.Mail.IsDown;

    public override async Task<Outcome> RunAsync(World world)
    {
        world.Mail.IsDown = false;
        await world.Get<MailThrottle>().ResumeAsync(World.Cancellation);
        return Outcome.Done;
    }
}
