namespace Actors.Privacy;

/// <summary>A sentence about data that an erasure cannot reach. Modules register theirs as singletons.</summary>
/// <param name="Order">The position in the console's list, lowest first.</param>
public sealed record ErasureCaveat(int Order, LocalizableText Text);
