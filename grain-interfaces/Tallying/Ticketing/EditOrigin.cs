namespace Actors.Tallying;

/// <summary>What an edit means for the undo of an import.</summary>
public enum EditOrigin
{
    /// <summary>A person or a source has decided it. An undo then keeps the ticket, even if no value changes.</summary>
    Decision = 0,

    /// <summary>An import has decided it, and its undo can take it back.</summary>
    Import = 1,

    /// <summary>It follows from a move of the session or the event, and is no obstacle to an undo.</summary>
    Derived = 2,

    /// <summary>A decision of the permit that the ticket stands for. No other edit can change its validity.</summary>
    Permit = 3,
}
