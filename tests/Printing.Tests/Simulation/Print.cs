namespace Actors.Printing.Tests.Simulation;

/// <summary>What a terminal has last said about a print.</summary>
internal enum Stage
{
    Waiting,
    Printing,
    Stopped,

    /// <summary>It had begun the job when it lost its connection.</summary>
    Silent,

    /// <summary>It was silent for more than a day, so the API no longer expects the rest.</summary>
    Lost,

    /// <summary>All sheets came out, or it gave up.</summary>
    Over,
}

/// <summary>One file of an accepted request, and the paper that came of it.</summary>
/// <param name="Account">The member's ID, or the guest's name.</param>
/// <param name="At">When it began to wait for its terminal.</param>
/// <param name="Layout">The sender's options, as this terminal can print them.</param>
internal sealed record Print(
    string Upload,
    string Account,
    Terminal Terminal,
    Layout Layout,
    int Sheets,
    DateTimeOffset At
)
{
    /// <summary>The ID that the sender's phone shows.</summary>
    public string Id { get; init; } = "";

    /// <summary>The same for the prints of one job, or null if the Windows terminal has looked up the PIN.</summary>
    public string? Job { get; init; }

    public Stage Stage { get; init; }

    /// <summary>The sheets that came out.</summary>
    public int Paper { get; init; }

    /// <summary>The part of <see cref="Paper"/> that the terminal has told of, which is what the sender pays.</summary>
    public int Told { get; init; }

    /// <summary>When the terminal began the job. The print counts for that day, however late its sheets are reported.</summary>
    public DateTimeOffset? BeganAt { get; init; }

    /// <summary>Whether the rest is no longer wanted. <see cref="Withdrawals"/> has the reasons.</summary>
    public bool IsWithdrawn { get; init; }

    /// <summary>The part of <see cref="Told"/> for which staff had been paid.</summary>
    public int Released { get; init; }

    public DateTimeOffset? RefundedAt { get; init; }

    /// <summary>What became of the sender's request for a refund, in the words of the API, or null without one.</summary>
    public string? Complaint { get; init; }

    public bool IsRefunded => RefundedAt is not null;

    public DateTimeOffset CountsAt => BeganAt ?? At;

    public bool IsOpen => !IsWithdrawn && Stage is not (Stage.Over or Stage.Lost);

    public bool IsInProgress => IsOpen && Stage is not Stage.Silent;

    public bool IsWaiting => IsOpen && Stage is Stage.Waiting;

    /// <summary>Whether it is waiting or paused, so that nothing is coming out.</summary>
    public bool IsIdle => IsOpen && Stage is not Stage.Printing;

    /// <summary>Whether it waits for its terminal, or for the paper of its first sheet.</summary>
    public bool HasNotBegun => IsWaiting || (IsOpen && Stage is Stage.Stopped && Told == 0);

    /// <summary>The sheets that are set aside. If no one can know whether more will come out, there are none.</summary>
    public int Held => IsInProgress ? Sheets - Told : 0;

    /// <summary>Whether it is charged, or may yet be.</summary>
    public bool Counts => Told > 0 || IsOpen;
}
