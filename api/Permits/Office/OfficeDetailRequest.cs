namespace Actors.Api.Permits;

/// <summary>The name of one of the office's own details, and who sees its values.</summary>
public sealed record OfficeDetailRequest
{
    /// <summary>The label in forms, and the header in files, of at most 60 characters. Required.</summary>
    public string? Name { get; set; }

    /// <summary>Default: <c>staff</c>, which includes wardens. <c>office</c> excludes them.</summary>
    public DetailAudience Audience { get; set; }
}
