namespace Actors.Api.StaffConsole.Components;

/// <summary>What <see cref="ListPositions"/> remembers of a DataTable.</summary>
/// <param name="Filter">The table's filter as text. The offset is meaningless with another one.</param>
internal sealed record TablePosition(string? Search, string? Sort, bool Descending, int Offset, string Filter);
