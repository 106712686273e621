namespace Actors.Permits;

/// <summary>The filter for listing alerts. Properties that are null are not filtered on.</summary>
/// <param name="IsOpen">True for open alerts, false for closed ones.</param>
public sealed record AlertFilter(bool? IsOpen = null, AlertMail? Mail = null);
