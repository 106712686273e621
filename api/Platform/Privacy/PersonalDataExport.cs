using System.Text.Json.Nodes;

namespace Actors.Api.Privacy;

/// <summary>The machine-readable export of a person's records.</summary>
/// <remarks>It describes the output of <see cref="JsonExport"/> in the OpenAPI document.</remarks>
public sealed record PersonalDataExport(DateTimeOffset ExportedAt, IReadOnlyList<PersonalDataExportRecord> Records);

/// <summary>Everything that is stored about one record.</summary>
/// <param name="Data">The sections by name, which depend on the kind. Each is a list of objects.</param>
/// <param name="Truncated">The names of the sections that hold only their newest 10,000 entries.</param>
public sealed record PersonalDataExportRecord(string Kind, string Id, JsonObject Data, IReadOnlyList<string> Truncated);
