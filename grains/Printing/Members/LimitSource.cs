namespace Actors.Printing;

/// <summary>Whose limit applies to a member. The first that is set wins.</summary>
public enum LimitSource
{
    Own = 0,
    Group = 1,
    General = 2,
}
