// SPDX-License-Identifier: Apache-2.0

/** When classes are initialised, and what a failure does. */
class Initializers {
    static int say(String text) {
        System.out.println(text);
        return text.length();
    }

    interface Rates {
        int RATE = say("interface");
    }

    static class Parent {
        static final int CONSTANT = 4;
        static int shared = say("parent");
        int own = say("parent field");
    }

    static class Child extends Parent implements Rates {
        static int late = say("child");

        {
            say("child block");
        }
    }

    static class Broken {
        static int value = 1 / (say("") * 2);
    }

    public static void main(String[] args) throws Exception {
        System.out.println(Child.CONSTANT);
        System.out.println(Child.shared);
        new Child();
        System.out.println(Child.RATE + Child.late);
        for (int i = 0; i < 2; i++) {
            try {
                System.out.println(Broken.value);
            } catch (ExceptionInInitializerError e) {
                System.out.println(e.getCause());
            } catch (NoClassDefFoundError e) {
                System.out.println("still broken");
            }
        }
    }
}
