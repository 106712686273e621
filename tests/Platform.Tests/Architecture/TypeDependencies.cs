using System.Reflection;
using Mono.Cecil;
using FieldReference = Mono.Cecil.FieldReference;
using ICustomAttributeProvider = Mono.Cecil.ICustomAttributeProvider;

namespace Actors.Platform.Tests.Architecture;

/// <summary>Reads from compiled code which types each type uses.</summary>
internal static class TypeDependencies
{
    /// <summary>
    /// Nested types, including those of lambdas and async methods, count as their outermost type. The namespaces of
    /// source generators are skipped.
    /// </summary>
    public static IReadOnlyList<TypeDependency> Read(Assembly assembly)
    {
        using var module = ModuleDefinition.ReadModule(assembly.Location);
        return
        [
            .. from type in module.Types
            where type.Namespace is "" || type.Namespace.StartsWith("Actors", StringComparison.Ordinal)
            from used in GetReferences(type).Distinct().SelectMany(GetTypes).Distinct()
            select new TypeDependency(assembly, type.FullName, used.FullName),
        ];
    }

    private static IEnumerable<MemberReference?> GetReferences(TypeDefinition type) =>
        [
            type.BaseType,
            .. type.Interfaces.Select(implemented => implemented.InterfaceType),
            .. GetConstraints(type),
            .. GetAttributeTypes(type),
            .. type.Fields,
            .. type.Fields.SelectMany(GetAttributeTypes),
            .. type.Properties.SelectMany(GetAttributeTypes),
            .. type.Methods.SelectMany(GetReferences),
            .. type.NestedTypes.SelectMany(GetReferences),
        ];

    private static IEnumerable<MemberReference?> GetReferences(MethodDefinition method) =>
        [
            method,
            .. GetConstraints(method),
            .. GetAttributeTypes(method),
            .. method.Body?.Variables.Select(variable => variable.VariableType) ?? [],
            .. method.Body?.ExceptionHandlers.Select(handler => handler.CatchType) ?? [],
            .. method.Body?.Instructions.Select(instruction => instruction.Operand).OfType<MemberReference>() ?? [],
        ];

    private static IEnumerable<TypeReference> GetConstraints(IGenericParameterProvider owner) =>
        owner.GenericParameters.SelectMany(parameter => parameter.Constraints).Select(item => item.ConstraintType);

    private static IEnumerable<TypeReference> GetAttributeTypes(ICustomAttributeProvider owner) =>
        owner.CustomAttributes.Select(attribute => attribute.AttributeType);

    /// <summary>Returns the outermost types that a type or the signature of a member is made of.</summary>
    private static IEnumerable<TypeReference> GetTypes(MemberReference? reference) =>
        reference switch
        {
            GenericParameter => [],
            GenericInstanceType type => type.GenericArguments.Append(type.ElementType).SelectMany(GetTypes),
            TypeSpecification type => GetTypes(type.ElementType),
            TypeReference { IsNested: true } type => GetTypes(type.DeclaringType),
            TypeReference type => [type],
            FieldReference field => GetTypes(field.DeclaringType).Concat(GetTypes(field.FieldType)),
            GenericInstanceMethod method => method
                .GenericArguments.SelectMany(GetTypes)
                .Concat(GetTypes(method.ElementMethod)),
            MethodReference method => method
                .Parameters.Select(parameter => parameter.ParameterType)
                .Append(method.ReturnType)
                .Append(method.DeclaringType)
                .SelectMany(GetTypes),
            _ => [],
        };
}

/// <param name="Assembly">The assembly of <paramref name="Type"/>.</param>
/// <param name="Type">The full name of a top-level type.</param>
/// <param name="Uses">The full name of a top-level type that it uses.</param>
internal sealed record TypeDependency(Assembly Assembly, string Type, string Uses);
