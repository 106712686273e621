namespace Actors.Printing;

/// <summary>How far a print may have come for a request to still cancel it.</summary>
[GenerateSerializer, Alias("actors.printing.cancel-scope")]
public enum CancelScope
{
    /// <summary>Nothing of it can have come out.</summary>
    Waiting = 0,

    /// <summary>It is waiting, its printer has stopped, or its terminal has disappeared.</summary>
    WaitingOrPaused = 1,

    /// <summary>It has not ended.</summary>
    Any = 2,
}
