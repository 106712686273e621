namespace Actors.Settings;

/// <summary>
/// Marks a setting, or a whole section, in which the processes of a cluster may differ. The status page reports a
/// difference in any other setting.
/// </summary>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Property)]
public sealed class PerProcessAttribute : Attribute;
