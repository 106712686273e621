using Actors.Api.Importing;
using Actors.Importing;

namespace Actors.Api.StaffConsole.Components;

/// <summary>An import that is previewed and not saved yet.</summary>
/// <param name="ChangeAsync">Applies a change to the latest table, and previews the result.</param>
public sealed record ImportDraft(
    ImportTable Table,
    ImportResult Preview,
    Func<Func<ImportTable, ImportTable>, Task> ChangeAsync
);
