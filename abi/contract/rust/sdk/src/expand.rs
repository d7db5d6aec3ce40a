// SPDX-License-Identifier: Apache-2.0

//! The code behind the attribute and the derives. The crate `vtchain-macros`
//! passes each named thing as `identifier "name on the chain" [help lines]`.

#[doc(hidden)]
#[macro_export]
macro_rules! __declaration {
    ($name:literal [$($help:tt)*]
     $([$($id:ident $member:literal [$($about:tt)*] [$type:ty])*])?) => {
        &$crate::internal::Declaration {
            name: $name,
            help: concat!($($help),*),
            members: &[$($($crate::internal::Member {
                name: $member,
                help: concat!($($about),*),
                kind: <$type as $crate::Value>::type_name,
            }),*)?],
        }
    };
}

#[doc(hidden)]
#[macro_export]
macro_rules! __record {
    ($record:ident $name:literal $help:tt
     [$($field:ident $key:literal $about:tt [$type:ty])*]) => {
        impl $crate::Value for $record {
            fn type_name(interface: &mut $crate::internal::Interface) -> String {
                let declaration =
                    $crate::__declaration!($name $help [$($field $key $about [$type])*]);
                interface.record(module_path!(), declaration)
            }

            fn write(&self, out: &mut $crate::internal::Writer) {
                out.raw("{");
                $(out.field($key);
                <$type as $crate::Value>::write(&self.$field, out);)*
                out.close(b'}');
            }

            // Fields are read by name, because another contract or an earlier
            // version of this one may have written more or fewer of them.
            fn read(input: &mut $crate::internal::Reader) -> Self {
                $(let mut $field = <$type as $crate::Value>::absent();)*
                input.open(b'{', concat!("a record ", $name));
                while !input.close(b'}') {
                    match input.word("a field") {
                        $(key if key == $key.as_bytes() => {
                            $field = Some(<$type as $crate::Value>::read(input))
                        })*
                        _ => input.skip(),
                    }
                }
                $record {
                    $($field: $field
                        .unwrap_or_else(|| input.mismatch(concat!("the field ", $key))),)*
                }
            }
        }

        impl $crate::Stored for $record {}
    };
}

#[doc(hidden)]
#[macro_export]
macro_rules! __enum {
    ($enum:ident $name:literal $help:tt $($variant:ident $value:literal $about:tt)*) => {
        impl $crate::Value for $enum {
            fn type_name(interface: &mut $crate::internal::Interface) -> String {
                let declaration = $crate::__declaration!($name $help);
                interface.enumeration(module_path!(), declaration, &[$($value),*])
            }

            fn write(&self, out: &mut $crate::internal::Writer) {
                out.quoted(match self { $(Self::$variant => $value.as_bytes(),)* });
            }

            fn read(input: &mut $crate::internal::Reader) -> Self {
                let expected = concat!("a value of ", $name);
                match input.word(expected) {
                    $(word if word == $value.as_bytes() => Self::$variant,)*
                    _ => input.mismatch(expected),
                }
            }
        }

        impl $crate::Stored for $enum {}
        impl $crate::KeyPart for $enum {}
    };
}

#[doc(hidden)]
#[macro_export]
macro_rules! __storage {
    ($contract:ident $name:literal $help:tt
     [$($field:ident $key:literal [$($about:tt)*] [$type:ty])*]
     $($index:ident $index_name:literal $index_help:tt $unique:literal
       [$map:ident $map_name:literal $($by:ident $by_name:literal)*])*) => {
        impl $crate::internal::Storage for $contract {
            fn open() -> Self {
                $(let $index = {
                    let map = $crate::internal::open_field(|it: &Self| &it.$map, $map_name);
                    $crate::Index::open(map, $index_name, |_value| { $(let _ = &_value.$by;)* })
                };)*
                $contract {
                    $($field: <$type as $crate::internal::Slot>::open($key),)*
                    $($index,)*
                }
            }

            fn declare(interface: &mut $crate::internal::Interface) {
                interface.contract($crate::__declaration!($name $help));
                $(interface.index($map_name, $index_name, &[$($by_name),*], $unique);)*
                $(<$type as $crate::internal::Slot>::declare(
                    interface, $key, concat!($($about),*));)*
            }
        }
    };
}

#[doc(hidden)]
#[macro_export]
macro_rules! __events {
    ($enum:ident $enum_name:literal $enum_help:tt $($event:ident $name:literal $help:tt
     [$($field:ident $key:literal $about:tt [$type:ty])*])*) => {
        impl $crate::internal::Events for $enum {
            fn write(&self, out: &mut $crate::internal::Writer) {
                match self {
                    $(Self::$event { $($field),* } => {
                        out.quoted($name.as_bytes());
                        $(<$type as $crate::Value>::write($field, out);)*
                    })*
                }
            }

            fn declare(interface: &mut $crate::internal::Interface) {
                $(interface.event(
                    $crate::__declaration!($name $help [$($field $key $about [$type])*]));)*
            }
        }
    };
}

#[doc(hidden)]
#[macro_export]
macro_rules! __errors {
    ($enum:ident $enum_name:literal $enum_help:tt $($error:ident $name:literal $help:tt)*) => {
        impl $crate::Errors for $enum {
            fn name(&self) -> &'static str {
                match self { $(Self::$error => $name,)* }
            }

            fn declare(interface: &mut $crate::internal::Interface) {
                $(interface.error($crate::__declaration!($name $help));)*
            }
        }
    };
}

#[doc(hidden)]
#[macro_export]
macro_rules! __contract {
    ($contract:ident [$([$events:ty])*] [$([$errors:ty])*] $($method:ident $name:literal $help:tt
     [$($id:ident $key:literal $about:tt [$type:ty])*] [$result:ty] [$($flag:literal)*])*) => {
        const _: () = {
            use $crate::internal as sdk;

            $(impl sdk::ListedInContractAttribute for $events {})*
            $(impl sdk::ListedInContractAttribute for $errors {})*

            fn declare(interface: &mut sdk::Interface) {
                <$contract as sdk::Storage>::declare(interface);
                $(interface.method(
                    $crate::__declaration!($name $help [$($id $key $about [$type])*]),
                    <<$result as sdk::Outcome>::Value as $crate::Value>::type_name,
                    &[$($flag),*],
                );)*
                $(<$events as sdk::Events>::declare(interface);)*
                $(<$errors as $crate::Errors>::declare(interface);)*
            }

            #[no_mangle]
            extern "C" fn _initialize() {
                sdk::initialize(&[$($($flag,)*)*]);
            }

            #[no_mangle]
            extern "C" fn vt_call() {
                sdk::run(|name| match name {
                    $(_ if name == $name.as_bytes() => Some(|_input, out| {
                        let result = <$contract as sdk::Storage>::open()
                            .$method($(<$type as $crate::Value>::read(_input)),*);
                        $crate::Value::write(&<$result as sdk::Outcome>::into_result(result)?, out);
                        Ok(())
                    }),)*
                    _ => None,
                }, declare);
            }
        };
    };
}
