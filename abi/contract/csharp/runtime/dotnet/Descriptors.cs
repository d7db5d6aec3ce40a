// SPDX-License-Identifier: Apache-2.0
using System;
using System.ComponentModel;
using System.Reflection;

namespace VTChain.Runtime;

/// <summary>What the Validator of data annotations asks of TypeDescriptor.</summary>
[Replaces(typeof(TypeDescriptor))]
static class TypeDescriptorMethods
{
    public static PropertyDescriptorCollection GetProperties(object component) => GetProperties(component.GetType());

    public static PropertyDescriptorCollection GetProperties(Type type) =>
        new(Array.ConvertAll(type.GetProperties(BindingFlags.Public | BindingFlags.Instance), p => new Descriptor(p)));

    public static AttributeCollection GetAttributes(Type type) =>
        new(((TypeInfo)type).IsUsers == 0 ? [] : Attribute.GetCustomAttributes(type));

    sealed class Descriptor(PropertyInfo property) : PropertyDescriptor(property.Name, null)
    {
        public override AttributeCollection Attributes => new(Attribute.GetCustomAttributes(property));
        public override Type ComponentType => property.DeclaringType;
        public override Type PropertyType => property.PropertyType;
        public override bool IsReadOnly => !property.CanWrite;

        public override object GetValue(object component) => property.GetValue(component);
        public override void SetValue(object component, object value) => property.SetValue(component, value);
        public override bool CanResetValue(object component) => false;
        public override bool ShouldSerializeValue(object component) => true;
        public override void ResetValue(object component) { }
    }
}
