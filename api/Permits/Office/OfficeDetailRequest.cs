namespace Actors.Api.Permits;

/// <summary>The name of one of the office's own details, and who sees its values.</summary>
public sealed record OfficeDetailRequest
{
    /// <summary>The label in forms, and the header in files, of at most 60 characters. Required.</summary>
    public string? Name { get; set; }

    /// <summary>Default: <c>office</c>, which excludes wardens. <c>staff</c> includes them.</summary>
    public DetailAudience Audience { get; set; }

    /// <summary>The IDs of the kinds whose forms ask for the detail. Omit it for a detail of all permits.</summary>
    public IReadOnlyList<string>? Kinds { get; set; }
}
