namespace Actors.Printing;

/// <summary>A block that an import set because the member was absent or left out. A valid row lifts it.</summary>
/// <param name="ReplacedLimit">The member's own monthly limit before the block.</param>
public sealed record ImportedBlock(int? ReplacedLimit);
